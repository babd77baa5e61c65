// Runs the user's status commands on nodes. A command that times out or cannot run counts as unknown, not as "no".
import { stripVTControlCharacters } from 'node:util'
import type { Access, Shell } from '../../access.ts'
import { bounded, boundedExtraMs } from '../../bounded-command.ts'
import { lacksShell, nodeOf, requireAnswer, userShellOn, onNodesOf } from '../../own-commands.ts'
import { leastTimeoutMs, type Cost } from './sampler/pace.ts'
import { cpuMsIn } from './sampler/times.ts'
import { statusCommandKeys, type GenericTarget } from './target.ts'
import { gistOf, whyFailed } from '../../text/gist.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { isPlainCommand, longForm } from '../../source.ts'
import type { SourceLike } from '../../target/keys/source.ts'
import { askSource, type Asking, type Reads } from './sampler/ask-source.ts'
import { timedOut, answerOfExit, noAnswerIn } from '../../text/no-answer.ts'
import { ableToFail } from '../../text/strict-script.ts'
import { leftUnread, outputMark } from '../../tape.ts'

/** A node's answers: null if the command gave none, absent if the target has no such command. */
export interface NodeWord {
  holds?: boolean | null
  whole?: boolean | null
  /** a witness is never primary, so it is not asked */
  witness?: true
  proxy?: true
  /** by service, for those that the node belongs to; `holds` is the answer for the first */
  services?: Record<string, boolean | null>
  /** `holds` says whether the node accepts writes */
  activeActive?: true
  failures?: ExplainedWord['failures']
}

type StatusCommand = keyof typeof statusCommandKeys

/** How a command ended, and the end of what it printed. */
export interface Ran {
  code: number
  stdout: string
  stderr: string
  /** why a source other than a shell command did not say yes */
  problem?: string
  /** that is because its expected text may be in the wrong value */
  isAmbiguous?: true | undefined
}

/** The same, with how each command that failed ended, if it printed something or did not run to its end. */
export interface ExplainedWord extends NodeWord {
  failures: Partial<Record<StatusCommand | `services.${string}`, string>>
}

/** Without what the commands printed. */
export async function askNode(access: Access<GenericTarget>, name: string, signal: AbortSignal): Promise<NodeWord> {
  const { failures: _, ...word } = await explainedWord(access, name, signal)
  return word
}

/** Each node's answers, by node name. */
export function askNodes(
  access: Access<GenericTarget>,
  signal: AbortSignal,
  asked: readonly { name: string }[] = access.target.nodes,
): Promise<(readonly [string, ExplainedWord])[]> {
  return Promise.all(asked.map(async ({ name }) => [name, await explainedWord(access, name, signal)] as const))
}

/**
 * Appends what the failed commands printed. A `holds` that says no is normal on a standby, so it is only shown if no
 * node is the primary.
 */
export function withFailures(message: string, words: readonly (readonly [string, ExplainedWord])[]): string {
  const failures = words.flatMap(([node, word]) =>
    Object.entries(word.failures).flatMap(([key, failure]) => {
      const service = /^services\.(.+)/.exec(key)?.[1]
      const isStandby =
        key !== 'whole' &&
        !word.activeActive &&
        holdsService(word, service) !== null &&
        words.some(([, other]) => holdsService(other, service))
      const command = service === undefined ? statusCommandKeys[key as StatusCommand] : `${key}.isPrimary`
      return isStandby ? [] : [`\`${command}\` on ${node} ${failure}`]
    }),
  )
  const more = failures.length - mostFailures
  return [message, ...failures.slice(0, mostFailures), ...(more > 0 ? [`and ${more} more`] : [])].join('; ')
}

/** Whether the node is the primary of this service; without a name, of the first or only one. */
export function holdsService(word: NodeWord, service: string | undefined): boolean | null | undefined {
  return service === undefined || word.witness ? word.holds : word.services?.[service]
}

/** Whether the node is the primary of some service, or of the only one. */
export function isPrimaryOfAny({ holds, services = {} }: NodeWord): boolean | null | undefined {
  const answers = [holds, ...Object.values(services)]
  return answers.includes(true) || (answers.includes(null) ? null : holds)
}

/** Each node's answer. Throws unless the `right` nodes say yes. */
export function sayAnswers(
  words: readonly (readonly [string, ExplainedWord])[],
  answerIn: (word: ExplainedWord) => boolean | null | undefined,
  right: 'exactly one node' | 'every node',
): string {
  const answers = words.map(([node, word]) => [node, answerIn(word)] as const)
  const said = answers
    .map(([node, answer]) => `${node} ${answer ? 'yes' : answer === false ? 'no' : 'nothing'}`)
    .join(', ')
  if (answers.filter(([, answer]) => answer).length === (right === 'every node' ? words.length : 1)) return said
  throw new Error(
    withFailures(`${said}; ${right} must say yes${right === 'every node' ? '' : adviceOnPrimaries(words)}`, words),
  )
}

/** What to do if a plain `isPrimary` is true on several nodes that are healthy; otherwise empty. */
export function adviceOnPrimaries(words: readonly (readonly [string, NodeWord | undefined])[]): string {
  const primaries = words.filter(([, word]) => word?.holds && word.whole !== false && !word.services)
  return primaries.length < 2
    ? ''
    : '; if that is intended, use `onNodes.shard` for shards, `services` for services with different primaries, ' +
        'or `activeActive: true`'
}

export async function explainedWord(
  access: Access<GenericTarget>,
  name: string,
  signal: AbortSignal,
  timeoutMs = leastTimeoutMs,
  reads: Reads = new Map(),
): Promise<ExplainedWord> {
  const results: Ran[] = []
  const asked = questionsFor(access.target, name)
  // A node without commands must still answer.
  if (asked.length === 0)
    await (lacksShell(access.target, name)
      ? requireAnswer(access, name, signal)
      : runOnNode(access, name, ':', { signal, timeoutMs }))
  for (const { key, service, command } of asked)
    results.push(
      await askAbout(access, name, command, { about: key, reads, signal, timeoutMs, name: nameOf(key, service) }),
    )
  return wordFrom(access.target, name, results)
}

/** Rejects only if the node gives no answer. */
export function askAbout(access: Access, node: string, source: SourceLike, asking: Asking): Promise<Ran> {
  const long = longForm(source)
  return isPlainCommand(long, access.target, node)
    ? runOnNode(access, node, statusScript(long.command ?? '', asking.about), {
        ...asking,
        readsOutput: asking.about === 'upstream',
      })
    : askSource(access, node, long, asking)
}

/** An upstream is read from the output, and `status | grep primary | cut -f2` rightly finds none on the primary. */
export function statusScript(command: string, about: Asking['about']): string {
  return about === 'upstream' ? command : ableToFail(command)
}

interface RunOptions {
  signal: AbortSignal
  timeoutMs: number
  /** the title of the evidence */
  name?: string
  /** how much of the end of its output is kept */
  keptBytes?: number
  /** otherwise only the exit code counts, and a saved check masks the output */
  readsOutput?: boolean
}

/** Rejects only if the node gives no answer. */
export function runOnNode(access: Access, node: string, command: string, options: RunOptions): Promise<Ran & Cost> {
  return runIn(userShellOn(access, node), node, command, options)
}

/** The same in any shell, which `place` names. */
export async function runIn(
  shell: Pick<Shell, 'run'>,
  place: string,
  command: string,
  { signal, timeoutMs, name = 'status', keptBytes = 2000, readsOutput }: RunOptions,
): Promise<Ran & Cost> {
  const mark = outputMark()
  // Pipes, because the disk may be full. sed stops at the mark even if a background process keeps its pipe open.
  const end = `LC_ALL=C sed '/^${mark} /q' | tail -c ${keptBytes}`
  const script = `{ { { ${bounded(command, Math.ceil(timeoutMs / 1000))} 3>&-; code=$?
  printf ${mark}:; times; echo ${mark} $code; printf '\\n${mark} \\n' >&2
} | ${end} >&3; } 2>&1 | ${end} >&2; } 3>&1`
  const ending = new RegExp(`${mark}:(.*?)${mark} (\\d+)\\r?\\n`, 's')
  const unmarked = (text: string): string => text.replace(new RegExp(`\\r?\\n${mark}(?: \\r?\\n|$)`), '')
  const text = (output: string): string =>
    `exit code ${ending.exec(output)?.[2]}\n${unmarked(output.replace(ending, ''))}`
  const { stdout, stderr, tookMs } = await shell.run(script, {
    signal,
    evidence: { name, text },
    timeoutMs: timeoutMs + boundedExtraMs,
  })
  const ended = ending.exec(stdout)
  if (!ended) throw new Error(`${place} gave no answer`)
  const [, times = '', code] = ended
  const cpuMs = cpuMsIn(times) ?? 0
  const output = { stdout: unmarked(stdout.slice(0, ended.index)), stderr: unmarked(stderr) }
  const texts = Object.values(output)
  if (!readsOutput)
    leftUnread({ within: stdout, texts, except: [ended[0], ...texts.flatMap(one => noAnswerIn(one) ?? [])] })
  return { code: Number(code), ...output, cpuMs, tookMs }
}

/** `results` are in the order of `questionsFor`, and may end before the health check. */
export function wordFrom(target: GenericTarget, node: string, results: readonly Ran[]): ExplainedWord {
  const word: ExplainedWord = { failures: {}, ...givenBy(target, node) }
  for (const [index, { key, service }] of questionsFor(target, node).entries()) {
    const ran = results[index]
    if (!ran) break
    const said = answerOfExit(ran)
    if (service !== undefined) word.services = { ...word.services, [service]: said }
    if (!(key in word)) word[key] = said
    if (said === null || (!said && /\S/.test(ran.problem ?? ran.stdout + ran.stderr)))
      word.failures[failureKey(key, service)] = describeEnd(ran)
  }
  return word
}

interface Question {
  key: StatusCommand
  service?: string
  command: SourceLike
}

/** One line for each answer: `isPrimary: no (exited 1: standby)`. */
export function sayWord({ holds, whole: healthy, services, failures }: ExplainedWord): string {
  const line = (said: boolean | null | undefined, key: StatusCommand, service?: string): string[] => {
    const failure = failures[failureKey(key, service)]
    const answer = said === null ? 'no answer' : said ? 'yes' : 'no'
    return said === undefined ? [] : [`${nameOf(key, service)}: ${answer}${failure ? ` (${failure})` : ''}`]
  }
  const roles = services && Object.entries(services).flatMap(([service, said]) => line(said, 'holds', service))
  return [...(roles ?? line(holds, 'holds')), ...line(healthy, 'whole')].join('\n')
}

/** A node is asked only about its own services. The first answer for a key that is not given is the node's answer. */
export function questionsFor(target: GenericTarget, node: string): Question[] {
  const { onWitnesses, services } = target
  const onNodes = onNodesOf(target, node)
  const isProxy = nodeOf(target, node)?.role === 'proxy'
  const question = (key: StatusCommand, command: SourceLike | undefined): Question[] =>
    command === undefined ? [] : [{ key, command }]
  if (nodeOf(target, node)?.role === 'witness') return question('whole', onWitnesses?.healthCheck)
  const roles = services
    ? Object.entries(services).flatMap(([service, { isPrimary, nodes }]): Question[] =>
        (nodes?.includes(node) ?? !isProxy) ? [{ key: 'holds', service, command: isPrimary }] : [],
      )
    : question('holds', onNodes.holds)
  return [...roles, ...question('whole', onNodes.whole)]
}

export function describeEnd({ code, stdout, stderr, problem }: Ran): string {
  if (problem !== undefined) return withoutSecrets(problem)
  const safe = (text: string): string => withoutSecrets(stripVTControlCharacters(text))
  const output = whyFailed(safe(stdout), safe(stderr))
  const printed = oneLine(output.length > shownCharacters ? gistOf(output, shownCharacters) : output)
  const ended = code === timedOut ? 'timed out' : `exited ${code}`
  return printed === '' ? ended : `${ended}: ${printed}`
}

export function oneLine(output: string): string {
  return stripVTControlCharacters(output)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
}

export function saidBy(code: number): boolean | null {
  return code >= timedOut ? null : code === 0
}

const mostFailures = 3
const shownCharacters = 160

function nameOf(key: StatusCommand, service: string | undefined): string {
  return `${statusCommandKeys[key]}${service === undefined ? '' : ` (${service})`}`
}

function failureKey(key: StatusCommand, service: string | undefined): keyof ExplainedWord['failures'] {
  return service === undefined ? key : `services.${service}`
}

/** What is known about a node without asking it. */
function givenBy({ nodes, onNodes, activeActive, services = {} }: GenericTarget, node: string): NodeWord {
  if (nodeOf({ nodes }, node)?.role === 'witness')
    return { witness: true, ...(onNodes.holds !== undefined && { holds: false }) }
  if (nodeOf({ nodes }, node)?.role === 'proxy') {
    const isAsked = Object.values(services)[0]?.nodes?.includes(node)
    return { proxy: true, ...(onNodes.holds !== undefined && !isAsked && { holds: false }) }
  }
  if (Object.values(services)[0]?.nodes?.includes(node) === false) return { holds: false, services: {} }
  return activeActive ? { activeActive } : {}
}
