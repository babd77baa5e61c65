// An endpoint that cannot show the service can fail the outage check, but neither pass it nor show "no outage".
import { expect, test } from 'vitest'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { figuresOf } from '../../../reports/verdict/figures.ts'
import type { ObservedScenario } from '../../../reports/verdict/observed.ts'
import { checkedIn } from '../../../reports/verdict/scope.ts'

const check = storedId('check', 'outage-within-limit')

test.for([
  [[{ check, why: 'an open port' }], ['fail'], [4000]],
  [[], ['pass', 'fail'], [0, 4000]],
] as const)('with %j not checked, the verdicts %j and the outages %j count', ([unseen, verdicts, lengths]) => {
  const outages = [0, 4000].map(ms => ({ id: `${ms}`, ms }))
  const view = {
    begin: { promises: [check], unseen },
    bounds: {},
    measures: { outages },
  } as unknown as ObservedScenario
  const judged = (['pass', 'fail'] as const).map(verdict => ({ check, verdict }))
  expect(checkedIn(view, judged).map(({ verdict }) => verdict)).toEqual(verdicts)
  expect(figuresOf([view]).outages.map(({ ms }) => ms)).toEqual(lengths)
})
