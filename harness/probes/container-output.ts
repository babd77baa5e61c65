// Adds what a container has printed to the logs that logs.py has read in its sidecar.
import type { Container } from '../access.ts'
import { lineCharacters, type RawLine } from '../logs.ts'
import { messageOf } from '../text/error-text.ts'

/** The container's files, as its sidecar sees them. */
export const containerRoot = '/run/image/root'

const log = 'container output'
/** The same limit as in logs.py. Of a longer period between two moments, the beginning and the end are kept. */
const periodLines = 5000
const usualS = 10

/**
 * `printed` is the output of logs.py: a mark, or with `since` a header and the lines after that mark.
 * `agesMs` says how long ago the moments were whose lines must be kept.
 */
export async function withOutput(
  printed: string,
  container: Pick<Container, 'output'>,
  since: { wallNs: string } | undefined,
  agesMs: number[] = [],
): Promise<string> {
  const [first = '', ...rest] = withNodePaths(printed).trim().split('\n')
  if (!since) {
    const mark = JSON.parse(first) as { usualPerSecond: Record<string, number> }
    const recent = await container.output(Date.now() - usualS * 1000)
    const ofFiles = Object.entries(mark.usualPerSecond).map(([path, rate]) => [path.replace(containerRoot, ''), rate])
    const usualPerSecond: unknown = Object.fromEntries([...ofFiles, [log, recent.length / usualS]])
    return JSON.stringify({ ...mark, usualPerSecond })
  }
  const header = JSON.parse(first) as { logs: object[] }
  const read = await container.output(Number(since.wallNs) / 1e6).catch((error: unknown) => messageOf(error))
  const all = typeof read === 'string' ? [] : read
  const moments = agesMs.map(ms => Date.now() - ms)
  const periods = Map.groupBy(all, ({ wallMs }) => moments.filter(moment => moment <= wallMs).length)
  const kept = [...periods.values()].flatMap(period => period.toSpliced(periodLines / 2, period.length - periodLines))
  const span = { log, dropped: all.length - kept.length, ...(typeof read === 'string' && { error: read }) }
  const unknown = { identifier: null, unit: null, pid: null, priority: null }
  const lines = kept.map(({ wallMs, text }): RawLine => ({
    log,
    wallMs,
    text: text.slice(0, lineCharacters),
    ...unknown,
  }))
  const logs = [...header.logs, span]
  return [JSON.stringify({ ...header, logs }), ...rest, ...lines.map(line => JSON.stringify(line))].join('\n')
}

/** Names each log as the target file does. The text of a line cannot match, because its quotes are escaped. */
function withNodePaths(printed: string): string {
  return printed.replaceAll(`"log": "${containerRoot}/`, '"log": "/')
}
