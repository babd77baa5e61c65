// A second outage is reported with its limit, and leaves the figure of the failover as it is.
import { expect, test } from 'vitest'
import type { Outage } from '../../../harness/check.ts'
import { otherOutagesOf } from '../../../harness/checks/analysis/other-outages.ts'
import { prometheusText } from '../../../reports/ci/metrics.ts'
import { jsonText } from '../../../reports/plain-ids.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { figureLines } from '../../../reports/terminal/figure-lines.ts'
import { figuresOf } from '../../../reports/verdict/figures.ts'
import type { ObservedScenario } from '../../../reports/verdict/observed.ts'
import type { CheckVerdict } from '../../../reports/verdict/recorded.ts'
import { fault, heal, viewOf } from '../../harness/checks/literal.ts'
import { begin, ended, glossary, judged, run } from '../literal.ts'

const during = (from: number, to: number): Pick<Outage, 'from' | 'to' | 'ms' | 'errorMs'> => ({
  from: from * 1000,
  to: to * 1000,
  ms: (to - from) * 1000,
  errorMs: 100,
})
const head = { id: 'f1', fault: 'power-off', node: 'a', seenBy: 'vip' }
const failover: Outage = { ...head, ...during(1, 13) }
const failback: Outage = { ...head, ...during(40, 50), afterHeal: true }
const measures = { outages: [failover], otherOutages: [failback] }
const bounds = { outageMs: 30_000, recoveryGapMs: 15_000 }

test('an interruption counts once, and not at all if it is the failover or a lost packet', () => {
  const view = viewOf({}, fault(1, 'f1', 'power-off', 'a'), heal(30, 'f1', 'power-off', 'a'))
  const observers = [
    { name: 'vip', readings: [], interruptions: [during(1, 13), during(20, 21), during(40, 50)] },
    { name: 'writes', readings: [], interruptions: [during(2, 9), during(41, 49)] },
  ]
  expect(otherOutagesOf(view, observers, [failover])).toEqual([failback])
})

test('the console, run.json and the metrics have a tolerated outage beside the failover', () => {
  const events = [...begin.map(event => ({ ...event, bounds })), ended]
  const result = judged(events, run('pass'), { ...glossary, measure: () => measures })
  expect(figureLines(result)).toEqual([
    'outage: 12.00 s ± 100 ms after power-off on a (limit 30 s)',
    'further outage: 10.00 s ± 100 ms after the heal of power-off on a (tolerated, recoveryGap limit 15 s)',
  ])
  const { outages } = JSON.parse(jsonText(result)) as RunFile
  // Scripts count on one entry for each fault.
  expect(outages).toMatchObject([
    { ms: 12_000, boundMs: 30_000, further: [{ ms: 10_000, boundMs: 15_000, tolerated: true }] },
  ])
  expect(
    prometheusText(result, 'lab').match(/^haywire_\w*outage_seconds|(?<=^haywire_\w*outage_seconds.* ).*/gm),
  ).toEqual(['haywire_outage_seconds', '12', 'haywire_further_outage_seconds', '10'])
})

test('an outage that a check names is not called tolerated', () => {
  const view = { scenario: 'any', bounds: { ...bounds, recoveryGapMs: 5000 }, measures } as unknown as ObservedScenario
  const verdict = { scenario: 'any', verdict: 'fail', at: [40_000, 50_000] } as CheckVerdict
  expect(figuresOf([view], [verdict]).outages[0]?.further).toMatchObject([{ tolerated: false, boundMs: 5000 }])
})
