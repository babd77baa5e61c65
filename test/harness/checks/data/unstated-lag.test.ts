// Without a stated limit for lag, a view that agrees in the end passes, and one that never does is unknown.
import { expect, test } from 'vitest'
import { consistentStatus } from '../../../../harness/checks/status/consistent-status.ts'
import { limitsFor } from '../../../../harness/scenario/scenario.ts'
import { sample, viewOf } from '../literal.ts'

const { bounds: limits, boundSources } = limitsFor(
  { bounds: { viewsAgreeMs: { limit: 15_000, source: 'timers of the twin' } } },
  { twin: false, bounds: {} },
)

/** The GUI says `b` from 10 s on; the console does so from then on. */
function judged(from: number, sources = boundSources) {
  const says = (change: number) =>
    Array.from({ length: 100 }, (_, index) => index * 5000).map(t => ({ t, end: t, says: t < change ? 'a' : 'b' }))
  const check = consistentStatus({
    statement: '',
    agreed: 'they agree',
    applies: () => true,
    questions: () => [
      {
        what: 'who is active',
        views: [
          { surface: 'the GUI', looks: says(10_000), limitMs: 20_000 },
          { surface: 'the console', looks: says(from), limitMs: 20_000 },
        ],
      },
    ],
    missing: () => [],
  })
  const view = viewOf(limits, [sample(1, 'console', {})])
  return check.judge({ ...view, begin: { ...view.begin, boundSources: sources } as never }).verdict
}

test.each([
  ['a lag of 4 min that ended', 250_000, 'pass'],
  ['one that did not', Infinity, 'unknown'],
])('%s: %s', (_, from, verdict) => expect(judged(from)).toBe(verdict))

test('a stated limit that outlasts the scenario excuses nothing', () => {
  expect(judged(Infinity, { viewsAgreeMs: 'the target file' })).toBe('unknown')
})
