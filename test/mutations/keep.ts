// Keeps a passing run of one scenario as a recording: `node test/mutations/keep.ts RUN NAME`. Connection attempts are
// thinned to ten a second, which keeps the file small and the tests quick.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { historyLine, readHistory } from '../../harness/history/history.ts'

const [run = '', name = ''] = process.argv.slice(2)
const lastKept = new Map<string, number>()
const kept = readHistory(join(run, 'history.jsonl')).filter(event => {
  if (event.type !== 'sample' || !event.probe.endsWith('-tcp')) return true
  const source = [event.probe, event.node, event.from].join()
  if (event.t - (lastKept.get(source) ?? -Infinity) < 80) return false
  lastKept.set(source, event.t)
  return true
})
writeFileSync(
  join(import.meta.dirname, `passing/${name}.jsonl.gz`),
  gzipSync(kept.map(historyLine).join(''), { level: 9 }),
)
