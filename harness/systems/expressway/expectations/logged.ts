// Asserts that documented lines appear in a peer's log, in order.
import { quote } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { Unreadable } from '../../../unreadable.ts'

/**
 * `event` is read on the console. The other two are files that need a root shell: `developer`, and `network`, of which
 * only the gatekeepers' RAS messages are read.
 */
type LogName = 'event' | 'developer' | 'network'

const folder = '/mnt/harddisk/log'
/** How many of the latest lines are read. */
const most = 400

interface Logged {
  node: ClusterNode
  log: LogName
  /** the newest line when `logsFrom` was called */
  after: string | undefined
}

/** Marks the current end of a peer's log. `expectLogged` reads only the lines after it. */
export async function logsFrom(expressway: Expressway, node: ClusterNode, log: LogName): Promise<Logged> {
  const { story } = expressway
  return { node, log, after: (await linesOf(expressway, node, log, story.signal)).at(-1) }
}

/**
 * Expects log lines that match `lines` in this order. Other lines may come between them. With
 * `mayBeReworded`, new lines that do not match are inconclusive, unless none has the id of the expected alarm.
 */
export async function expectLogged(
  expressway: Expressway,
  { node, log, after }: Logged,
  lines: RegExp[],
  { what, mayBeReworded = false, ...options }: ExpectOptions & { what: string; mayBeReworded?: boolean },
): Promise<void> {
  let seen: string[] = []
  const leftOut = expressway.cluster.target.unwatched?.[`${log}-log`]
  await expressway.story.expect(
    message('step.log-reports', 'the {log} log of {node} shows {what}', { log, node, what: nested(what) }),
    {
      check: 'console-as-documented',
      ...(log === 'event' ? { needs: ['event-log'] } : leftOut !== undefined && { unreadable: leftOut }),
      expected: lines.map(({ source }) => source).join(' … '),
      ...options,
      every: '500ms',
      look: async signal => {
        const all = await linesOf(expressway, node, log, signal)
        seen = all.slice(after === undefined ? 0 : all.lastIndexOf(after) + 1)
        const missing = firstMissing(seen, lines)
        if (missing && mayBeReworded && !isAbsent(missing, seen, all))
          throw new Unreadable(
            `none of ${seen.length} new lines matches ${missing.source}. ` +
              `If your version words it differently, list ${log}-log under \`notChecked\`.`,
          )
        return {
          value: seen,
          satisfied: missing === undefined,
          observed: missing === undefined ? 'all of them' : `${seen.length} new lines, none matching ${missing.source}`,
        }
      },
      evidence: async () => [expressway.story.keepText(`the ${log} log of ${node}`, seen.join('\n'))],
    },
  )
}

/** Whether a readable log lacks the line in any wording. */
export function isAbsent(line: RegExp, seen: string[], all: string[]): boolean {
  const id = /Id="(\d{5})"/.exec(line.source)?.[1]
  return all.length > 0 && !seen.some(text => id === undefined || text.includes(id))
}

/** The first pattern that has no match after the matches of the patterns before it. */
export function firstMissing(seen: string[], lines: RegExp[]): RegExp | undefined {
  let from = 0
  return lines.find(line => {
    const found = seen.findIndex((text, index) => index >= from && line.test(text))
    if (found >= 0) from = found + 1
    return found < 0
  })
}

/** The lines of a peer's developer log that contain `text`, oldest first. Needs a root shell. */
export async function developerLines(
  expressway: Expressway,
  node: ClusterNode,
  text: string,
  signal: AbortSignal,
): Promise<string[]> {
  const command = `${parts.developer} | grep -F ${quote(text)} | tail -n ${most}`
  return (await expressway.enterAsRoot(node, command, signal)).match(/^\d{4}-.*/gm) ?? []
}

const parts = {
  developer: `cat ${folder}/developer_log`,
  network: `grep 'Sending RAS' ${folder}/network_log`,
}

async function linesOf(
  expressway: Expressway,
  node: ClusterNode,
  log: LogName,
  signal: AbortSignal,
): Promise<string[]> {
  const text =
    log === 'event'
      ? await expressway.console.enter(node, `eventlog ${most}`, signal)
      : await expressway.enterAsRoot(node, `${parts[log]} | tail -n ${most}`, signal)
  return text.split(/\r?\n/).filter(line => /^\d{4}-/.test(line))
}
