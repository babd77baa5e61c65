// Runs the user's status commands on nodes. A command that times out or cannot run counts as unknown, not as "no".
import { randomUUID } from 'node:crypto'
import { stripVTControlCharacters } from 'node:util'
import { quote, type Access } from '../../access.ts'
import { introduced, nodeOf, shellOn } from '../../own-commands.ts'
import { statusCommandKeys, type DescribedTarget } from './target.ts'

/** A node's answers: null if the command gave none, absent if the target has no such command. */
export interface NodeWord {
  holds?: boolean | null
  whole?: boolean | null
  /** a witness is never primary, so it is not asked */
  witness?: true
}

export type StatusCommand = keyof typeof statusCommandKeys

/** Timeout for each command on a node, in s. */
const answerWithinS = 5
/** From this exit code on, `timeout` or the shell reports that the command was killed or could not run. */
const nothingSaid = 124

/** The same, with how each command that failed ended, if it printed something or did not run to its end. */
export interface ExplainedWord extends NodeWord {
  failures: Partial<Record<StatusCommand, string>>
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
  const hasPrimary = words.some(([, { holds }]) => holds === true)
  const failures = words.flatMap(([node, { holds, failures }]) =>
    Object.entries(failures)
      .filter(([command]) => command !== 'holds' || holds === null || !hasPrimary)
      .map(([command, failure]) => `\`${statusCommandKeys[command as StatusCommand]}\` on ${node} ${failure}`),
  )
  const more = failures.length - mostFailures
  return [message, ...failures.slice(0, mostFailures), ...(more > 0 ? [`and ${more} more`] : [])].join('; ')
}

const mostFailures = 3
const keptBytes = 300

async function explainedWord(
  access: Access<DescribedTarget>,
  name: string,
  signal: AbortSignal,
): Promise<ExplainedWord> {
  const node = nodeOf(access.target, name)
  const { holds, whole } = access.target.onNodes
  const isWitness = node?.role === 'witness'
  const asked = Object.entries(isWitness ? { whole: access.target.onWitnesses?.healthCheck } : { holds, whole }).filter(
    (entry): entry is [StatusCommand, string] => entry[1] !== undefined,
  )
  // Random, so that no output can be mistaken for it.
  const mark = randomUUID()
  const { code: exitCode, stdout } = await shellOn(access, name).run(
    [
      introduced(node),
      // Every Linux has `timeout`. On other systems, a command that hangs times out on this side.
      `limit=$(command -v timeout >/dev/null && echo timeout ${answerWithinS} || :)`,
      // A pipe, because the disk may be full. sed stops at the mark even if a background process keeps the pipe open.
      ...asked.map(
        ([, command]) =>
          `{ $limit sh -c ${quote(command)} </dev/null 2>&1; printf '\\n${mark} %s\\n' $?; } |
            LC_ALL=C sed '/^${mark} /q' | tail -c ${keptBytes + mark.length}`,
      ),
    ].join('\n'),
    { signal, timeoutMs: (asked.length * answerWithinS + 2) * 1000 },
  )
  const parts = stdout.split(new RegExp(`${mark} (\\d+)`))
  if (asked.length === 0 ? exitCode !== 0 : parts.length <= 2 * asked.length) throw new Error(`${name} gave no answer`)
  const word: ExplainedWord = {
    failures: {},
    ...(isWitness && { witness: true, ...(holds !== undefined && { holds: false }) }),
  }
  for (const [index, [command]] of asked.entries()) {
    const code = Number(parts[2 * index + 1])
    word[command] = saidBy(code)
    const failure = code === 0 ? undefined : describeFailure(code, parts[2 * index] ?? '')
    if (failure !== undefined) word.failures[command] = failure
  }
  return word
}

function describeFailure(code: number, output: string): string | undefined {
  const printed = stripVTControlCharacters(output)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
  if (printed === '' && code < nothingSaid) return undefined
  const ended = code === nothingSaid ? `timed out after ${answerWithinS} s` : `exited ${code}`
  return printed === '' ? ended : `${ended}: ${printed}`
}

function saidBy(code: number): boolean | null {
  return code >= nothingSaid ? null : code === 0
}
