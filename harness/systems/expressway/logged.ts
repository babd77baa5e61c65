// What a peer's logs say since a moment: lines that the documents print, in their order.
import type { ClusterNode } from '../../cluster.ts'
import { message, nested } from '../../message.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway } from './expectations.ts'

/**
 * `event` is what administrators read, by the console; the others are in files that a snapshot for the vendor has, for
 * which it takes a root shell: `developer`, and of what goes over the `network` what gatekeepers ask each other.
 */
type LogName = 'event' | 'developer' | 'network'

const folder = '/mnt/harddisk/log'
/** Lines that are looked at. */
const most = 400

interface Logged {
  node: ClusterNode
  log: LogName
  /** the newest line at that moment */
  after: string | undefined
}

/** From here on it counts what is logged. */
export async function logsFrom(expressway: Expressway, node: ClusterNode, log: LogName): Promise<Logged> {
  const { story } = expressway
  return { node, log, after: (await linesOf(expressway, node, log, story.signal)).at(-1) }
}

/** Lines that match each of these come in this order; others may come between them. */
export async function expectLogged(
  expressway: Expressway,
  { node, log, after }: Logged,
  lines: RegExp[],
  { what, ...options }: ExpectOptions & { what: string },
): Promise<void> {
  let seen: string[] = []
  await expressway.story.expect(
    message('step.log-reports', 'the {log} log of {node} tells {what}', { log, node, what: nested(what) }),
    {
      check: 'console-as-documented',
      ...(log === 'event' ? { needs: ['event-log'] } : {}),
      expected: lines.map(({ source }) => source).join(' … '),
      ...options,
      every: '500ms',
      look: async signal => {
        const all = await linesOf(expressway, node, log, signal)
        seen = all.slice(after === undefined ? 0 : all.lastIndexOf(after) + 1)
        const missing = firstMissing(seen, lines)
        return {
          value: seen,
          satisfied: missing === undefined,
          observed: missing === undefined ? 'all of them' : `${seen.length} new lines, none of them ${missing.source}`,
        }
      },
      evidence: async () => [expressway.story.keepText(`the ${log} log of ${node}`, seen.join('\n'))],
    },
  )
}

/** The first that does not match a line after those of the ones before it. */
export function firstMissing(seen: string[], lines: RegExp[]): RegExp | undefined {
  let from = 0
  return lines.find(line => {
    const found = seen.findIndex((text, index) => index >= from && line.test(text))
    if (found >= 0) from = found + 1
    return found < 0
  })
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
