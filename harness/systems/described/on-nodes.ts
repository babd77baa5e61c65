// Runs the user's status commands on nodes. A command that times out or cannot run counts as unknown, not as "no".
import { randomUUID } from 'node:crypto'
import { stripVTControlCharacters } from 'node:util'
import { quote, type Access } from '../../access.ts'
import { nodeOf, userShellOn } from '../../own-commands.ts'
import { statusCommandKeys, type DescribedTarget } from './target.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'

/** A node's answers: null if the command gave none, absent if the target has no such command. */
export interface NodeWord {
  holds?: boolean | null
  whole?: boolean | null
  /** a witness is never primary, so it is not asked */
  witness?: true
  /** by service; `holds` is the answer for the first */
  services?: Record<string, boolean | null>
  /** `holds` says whether the node accepts writes */
  activeActive?: true
}

type StatusCommand = keyof typeof statusCommandKeys

/** Timeout for each command on a node, in s. */
const answerWithinS = 5
/** From this exit code on, `timeout` or the shell reports that the command was killed or could not run. */
const nothingSaid = 124

/** The same, with how each command that failed ended, if it printed something or did not run to its end. */
export interface ExplainedWord extends NodeWord {
  failures: Partial<Record<StatusCommand | `services.${string}`, string>>
}

/** Without what the commands printed: probes write this to the history every few seconds. */
export async function askNode(access: Access<DescribedTarget>, name: string, signal: AbortSignal): Promise<NodeWord> {
  const { failures: _, ...word } = await explainedWord(access, name, signal)
  return word
}

/** Each node's answers, by node name. */
export function askNodes(
  access: Access<DescribedTarget>,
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
    : '; if that is intended, use `services` for services with different primaries, or `activeActive: true`'
}

const mostFailures = 3
const keptBytes = 300

async function explainedWord(
  access: Access<DescribedTarget>,
  name: string,
  signal: AbortSignal,
): Promise<ExplainedWord> {
  const node = nodeOf(access.target, name)
  const asked = questionsFor(access.target, node?.role === 'witness')
  // Random, so that no output can be mistaken for it.
  const mark = randomUUID()
  const partsOf = (output: string): string[] => output.split(new RegExp(`${mark} (\\d+)`))
  const evidence = { name: 'status', text: (output: string) => sayWord(asked, partsOf(output)) }
  const { code: exitCode, stdout } = await userShellOn(access, name).run(
    [
      // Every Linux has `timeout`. On other systems, a command that hangs times out on this side.
      `limit=$(command -v timeout >/dev/null && echo timeout ${answerWithinS} || :)`,
      // A pipe, because the disk may be full. sed stops at the mark even if a background process keeps the pipe open.
      ...asked.map(
        ({ command }) =>
          `{ $limit sh -c ${quote(command)} </dev/null 2>&1; printf '\\n${mark} %s\\n' $?; } |
            LC_ALL=C sed '/^${mark} /q' | tail -c ${keptBytes + mark.length}`,
      ),
    ].join('\n'),
    { signal, evidence, timeoutMs: (asked.length * answerWithinS + 2) * 1000 },
  )
  const parts = partsOf(stdout)
  if (asked.length === 0 ? exitCode !== 0 : parts.length <= 2 * asked.length) throw new Error(`${name} gave no answer`)
  const word: ExplainedWord = { failures: {}, ...givenBy(access.target, node?.role === 'witness') }
  for (const [index, { key, service }] of asked.entries()) {
    const code = Number(parts[2 * index + 1])
    if (service !== undefined) word.services = { ...word.services, [service]: saidBy(code) }
    if (!(key in word)) word[key] = saidBy(code)
    const failure = code === 0 ? undefined : describeFailure(code, parts[2 * index] ?? '')
    if (failure !== undefined) word.failures[service === undefined ? key : (`services.${service}` as const)] = failure
  }
  return word
}

interface Question {
  key: StatusCommand
  service?: string
  command: string
}

/** `isPrimary: no`, each with what its command printed. `parts` alternates between an output and an exit code. */
function sayWord(asked: Question[], parts: string[]): string {
  return asked
    .flatMap(({ key, service }, index) => {
      const said = saidBy(Number(parts[2 * index + 1] ?? nothingSaid))
      const name = `${statusCommandKeys[key]}${service === undefined ? '' : ` (${service})`}`
      return [`${name}: ${said === null ? 'no answer' : said ? 'yes' : 'no'}`, parts[2 * index]?.trim()]
    })
    .filter(Boolean)
    .join('\n')
}

/** The first answer for a key is the node's answer, so `holds` is that of the first service. */
function questionsFor({ onNodes, onWitnesses, services }: DescribedTarget, isWitness: boolean): Question[] {
  const question = (key: StatusCommand, command: string | undefined): Question[] =>
    command === undefined ? [] : [{ key, command }]
  if (isWitness) return question('whole', onWitnesses?.healthCheck)
  const roles = services
    ? Object.entries(services).map(([service, { isPrimary }]): Question => ({
        key: 'holds',
        service,
        command: isPrimary,
      }))
    : question('holds', onNodes.holds)
  return [...roles, ...question('whole', onNodes.whole)]
}

/** What is known about a node without asking it. */
function givenBy({ onNodes, activeActive }: DescribedTarget, isWitness: boolean): NodeWord {
  if (isWitness) return { witness: true, ...(onNodes.holds !== undefined && { holds: false }) }
  return activeActive ? { activeActive } : {}
}

function describeFailure(code: number, output: string): string | undefined {
  const printed = withoutSecrets(stripVTControlCharacters(output))
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
  if (printed === '' && code < nothingSaid) return undefined
  const ended = code === nothingSaid ? `timed out after ${answerWithinS} s` : `exited ${code}`
  return printed === '' ? ended : `${ended}: ${printed}`
}

function saidBy(code: number): boolean | null {
  return code >= nothingSaid ? null : code === 0
}
