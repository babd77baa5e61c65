// Runs of the first release on its twin, some with a planted defect, judged again: every verdict is the one of then. The
// histories are thinned: one connection in twenty, one account in two, one record of a node in five. The
// verdicts beside each are those of the first release on just that.
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { scenariosOf } from '../../harness/check.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { parseHistory } from '../../harness/history/history.ts'

const runs = globSync('*.jsonl.gz', { cwd: import.meta.dirname }).map(name => basename(name, '.jsonl.gz'))

/** The first release could not judge writes between thinned connection attempts. */
const corrected: Record<string, string> = { 'red-failback no-write-refused-in-service': 'pass' }

test.each(runs)('%s', run => {
  const history = parseHistory(gunzipSync(readFileSync(join(import.meta.dirname, `${run}.jsonl.gz`))).toString())
  const verdicts = JSON.parse(readFileSync(join(import.meta.dirname, `${run}.verdicts.json`), 'utf8'))
  const judged = scenariosOf(history).flatMap(view => judgeScenario(view))
  const outcomes = (all: typeof judged) => all.map(({ scenario, check, verdict }) => ({ scenario, check, verdict }))
  expect(outcomes(judged)).toEqual(
    outcomes(verdicts).map(one => ({ ...one, verdict: corrected[`${run} ${one.check}`] ?? one.verdict })),
  )
})
