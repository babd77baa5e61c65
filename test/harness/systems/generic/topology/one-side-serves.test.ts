// Both sides of a partitioned active-active cluster may accept writes until they notice it, and no longer.
import { expect, test } from 'vitest'
import type { Verdict } from '../../../../../harness/check.ts'
import { generic } from '../../../../../harness/systems/generic/system.ts'
import { record, viewOf } from '../literal.ts'
import { fault, heal } from '../../../checks/literal.ts'

type Accepts = (seconds: number) => boolean | null

/** n1 is isolated at 10 s, and n2 always accepts writes. */
function judged(healedAt: number, n1: Accepts, bounds = {}): Verdict | undefined {
  const partition = [...fault(10, 'cut', 'isolate', 'n1'), ...heal(healedAt, 'cut', 'isolate', 'n1')]
  const view = viewOf(
    [],
    partition,
    record('n1', 0, 60, n1),
    record('n2', 0, 60, () => true),
  )
  return generic.checks.find(({ name }) => name === 'one-side-serves')?.judge({ ...view, bounds })
}

test.each([
  [{}, 41, 'pass'],
  [{ giveUpMs: 30_000 }, 39, 'pass'],
  [{ giveUpMs: 30_000 }, 41, 'fail'],
])('with the limits %j, one side stops at %d s', (limits, stop, verdict) => {
  expect(judged(50, seconds => seconds < stop || seconds > 52, limits)?.verdict).toBe(verdict)
})

test.each<[string, number, Accepts, string]>([
  ['it stops, and starts again for a while', 50, seconds => seconds < 15 || (seconds > 20 && seconds < 25), 'fail'],
  ['it stops, and starts again', 50, seconds => seconds < 15 || seconds > 20, 'fail'],
  ['the partition ends before either stops', 30, () => true, 'unknown'],
  ['one side gives no answer', 50, seconds => (seconds < 15 || seconds > 52 ? true : null), 'unknown'],
])('%s', (_, healedAt, n1, verdict) => expect(judged(healedAt, n1)?.verdict).toBe(verdict))

test('both sides that keep accepting writes are a split brain', () => {
  expect(judged(50, () => true)?.why).toBe(
    'expected only one side to accept writes after isolate on n1; n1 and n2 both accepted writes ' +
      'from 10.2 s to 49.8 s, and did not stop in 39.9 s; set `limits.demotion` if it needs longer',
  )
})
