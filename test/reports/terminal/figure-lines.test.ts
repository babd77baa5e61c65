// An outage that lasts until the heal reads as a failure to recover, unless the scenario expects it.
import { expect, test } from 'vitest'
import type { Outage } from '../../../harness/check.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { figureLines } from '../../../reports/terminal/figure-lines.ts'
import { begin, ended, glossary, judged, run } from '../literal.ts'

const times = { ms: 5000, errorMs: 10, from: 1000, to: 6000 }
const outage: Outage = { ...times, id: 'f1', fault: 'power-off', node: 'a', seenBy: 'vip', endedByHeal: true }

test.for([
  ['outage-within-limit', '5.00 s ± 10 ms after power-off on a; expected until the heal, because nobody may serve'],
  ['consistent-status', 'at least 4.99 s after power-off on a; it outlasted the fault (limit 3 s)'],
] as const)('with an exemption from %s: %s', ([check, said]) => {
  const exemptions = [{ check: storedId('check', check), during: 'scenario' as const, why: 'nobody may serve' }]
  const events = [...begin.map(event => ({ ...event, bounds: { outageMs: 3000 }, exemptions })), ended]
  const measured = judged(events, run('pass'), { ...glossary, measure: () => ({ outages: [outage] }) })
  expect(figureLines(measured)).toEqual([`outage: ${said}`])
})
