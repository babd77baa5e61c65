// Only an observer that was watching can say that a fault caused no outage.
import { expect, test } from 'vitest'
import { observedOutagesOf } from '../../../../harness/checks/analysis/observed-outages.ts'
import { fault, heal, viewOf } from '../literal.ts'

const view = viewOf({}, fault(1, 'first'), heal(3, 'first'), fault(20, 'second'), heal(25, 'second'))
const hang = { from: 19_900, to: 24_900, latestStart: 20_100, ms: 5000, errorMs: 0 }

test.for([
  { how: 'stopped before the second fault', last: 19_900, outages: { first: 0 } },
  { how: 'stopped during it', last: 21_000, outages: { first: 0 } },
  { how: 'watched until its heal', last: 26_000, outages: { first: 0, second: 0 } },
  { how: 'hung in it', last: 19_900, interruptions: [hang], outages: { first: 0, second: 5000 } },
])('the figures of a probe that $how', ({ last, interruptions = [], outages }) => {
  const readings = [500, 1500, last].map(t => ({ t }))
  const found = observedOutagesOf(view, [{ name: 'vip-tcp', readings, interruptions }])
  expect(Object.fromEntries(found.map(({ id, ms }) => [id, ms]))).toEqual(outages)
})
