// Without flight records it is known from consoles who holds the service, which are asked every few seconds.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../harness/check.ts'
import { noAutomaticFailback } from '../../../harness/checks/primary/no-automatic-failback.ts'

/** What each node says of itself every 5 s; of those that are asked at the same time the first one answers first. */
function verdictOf(said: Record<string, boolean[]>, moved: { node: string; t: number }[]) {
  const held = new Map(
    Object.entries(said).map(([node, answers], order) => [
      node,
      answers.map((value, sample) => ({ t: sample * 5000 + order, end: sample * 5000 + order + 900, value })),
    ]),
  )
  const events = moved.flatMap(({ node, t }, index) =>
    ['requested', 'proven', 'healed', 'proven-healed'].map((phase, step) => ({
      type: 'fault',
      t: t + step,
      id: `${index}`,
      fault: 'migrate',
      node,
      phase,
      effect: 'unharmed',
    })),
  )
  const check = noAutomaticFailback({
    statement: '',
    holder: 'holder',
    stays: 'active',
    what: 'it',
    node: 'node',
    holders: () => ({ held, limitMs: 20_000, missing: [] }),
  })
  return check.judge({ bounds: {}, run: { target: { lacks: ['recorder'] } }, events } as unknown as ScenarioView)
    .verdict
}

test('a node that is polled twice while it is primary has not taken over again', () => {
  // While it moves from a to b, both say yes.
  const said = { b: [false, false, true, true], a: [true, true, true, false] }
  expect(verdictOf(said, [{ node: 'a', t: 9000 }])).toBe('pass')
  expect(verdictOf({ b: [false, true, false], a: [true, false, true] }, [{ node: 'a', t: 4000 }])).toBe('fail')
})
