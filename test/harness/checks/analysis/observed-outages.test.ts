// Only an observer that was watching can say that a fault caused no outage.
import { expect, test } from 'vitest'
import { observedOutagesOf } from '../../../../harness/checks/analysis/observed-outages.ts'
import { fault, heal, viewOf } from '../literal.ts'

const view = viewOf({}, fault(1, 'first'), heal(3, 'first'), fault(20, 'second'), heal(25, 'second'))
const readings = [{ t: 500 }, { t: 1500 }, { t: 19_900 }]
const hang = { from: 19_900, to: 24_900, latestStart: 20_100, ms: 5000, errorMs: 0 }

test.for([
  { how: 'a probe that stopped before a fault has no figure for it', interruptions: [], outages: { first: 0 } },
  { how: 'a last attempt that hung in the fault counts', interruptions: [hang], outages: { first: 0, second: 5000 } },
])('$how', ({ interruptions, outages }) => {
  const found = observedOutagesOf(view, [{ name: 'vip-tcp', readings, interruptions }])
  expect(Object.fromEntries(found.map(({ id, ms }) => [id, ms]))).toEqual(outages)
})
