// Which limit an outage has, and from when it counts.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { viewOf, type Served } from './served.ts'

const checks = ['outage-within-limit', 'write-stall-within-limit'].map(name => storedId('check', name))

function verdictsOn(served: Served, from: number, to: number): string[] {
  const view = viewOf({ ...served, requests: [{ from, to }], writes: [{ from, to }] })
  return judgeScenario(view, checks).map(({ verdict }) => verdict)
}

test.for<[keyof Served, number, string]>([
  ['presetLimits', 80, 'pass'],
  ['presetLimits', 90, 'fail'],
  ['limits', 80, 'fail'],
])('with 15 s in %s, machines that boot from 20 s to 70 s and serve at %i s: %s', ([key, servedAt, verdict]) => {
  const more = ['n1', 'n2', 'n3'].flatMap((node): HistoryEvent[] => {
    const head = { type: 'fault', id: node, fault: 'power-off', node } as const
    return [
      { ...head, t: 10_000, phase: 'requested', effect: 'off' },
      { ...head, t: 10_100, phase: 'proven' },
      { ...head, t: 20_000, phase: 'healed' },
      { ...head, t: 70_000, phase: 'proven-healed' },
    ]
  })
  expect(verdictsOn({ faults: [], more, [key]: { outageMs: 15_000 } }, 10, servedAt)).toEqual([verdict, verdict])
})
