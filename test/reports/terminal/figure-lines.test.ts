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

function linesForOutagesOf(lengthsS) {
  const outages = lengthsS.map((seconds): Outage => ({
    ...times,
    id: `f${seconds}`,
    fault: 'power-off',
    node: `n${seconds}`,
    seenBy: 'vip',
    ms: seconds * 1000,
  }))
  const events = [...begin.map(event => ({ ...event, bounds: { outageMs: 9000 } })), ended]
  return figureLines(judged(events, run('pass'), { ...glossary, measure: () => ({ outages }) }))
}

test('the summary lists the longest outages, and gives the lengths of a few more', () => {
  expect(linesForOutagesOf([7, 6, 5, 4, 3, 2, 1, 0])).toEqual([
    'longest of 8 outages: 7.00 s ± 10 ms after power-off on n7 (limit 9 s)',
    ...[6, 5, 4, 3].map(n => `shorter outage: ${n}.00 s ± 10 ms after power-off on n${n} (limit 9 s)`),
    'and 2 more, in the report: 2.00 s, 1.00 s',
  ])
})

test("a suite's many short outages are counted", () => {
  const lengthsS = Array.from({ length: 16 }, (_, index) => 8 - index / 2)
  expect(linesForOutagesOf(lengthsS).at(-1)).toBe('and 11 more, in the report: 5.50 s or shorter')
})
