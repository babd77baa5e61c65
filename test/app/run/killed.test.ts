// What a killed run had recorded is judged only for as long as it was watching.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { recordLastFailures } from '../../../app/run/killed.ts'
import { historyLine, readHistory, type HistoryEvent } from '../../../harness/history/history.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const passed = readHistory(join(import.meta.dirname, '../../mutations/passing/generic/patroni-power-loss.jsonl.gz'))
const failed: HistoryEvent = {
  t: 13_500,
  type: 'step',
  step: '#9',
  phase: 'end',
  title: 'a',
  check: 'own',
  outcome: 'fail',
}

test.for([
  ["the guardian's late heal is no failure", [], []],
  ['a failure is recorded once', [failed], ['own']],
] as const)('%s', ([, more, checks]) => {
  const folder = temporaryFolder()
  const path = join(folder, 'history.jsonl')
  const heals = passed.flatMap(one => (one.type === 'fault' && one.t > 14_000 ? { ...one, t: one.t + 200_000 } : []))
  writeFileSync(path, [...passed.filter(({ t }) => t <= 14_000), ...more, ...heals].map(historyLine).join(''))
  recordLastFailures(folder)
  recordLastFailures(folder)
  expect(readHistory(path).flatMap(event => (event.type === 'verdict' ? event.check : []))).toEqual(checks)
})
