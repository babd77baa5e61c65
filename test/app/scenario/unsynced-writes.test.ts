// A power loss comes only once the clients have had time to write since the disks were synced.
import { expect, test, vi } from 'vitest'
import { UnsyncedWrites } from '../../../app/scenario/unsynced-writes.ts'
import type { Access } from '../../../harness/access.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

test.for([
  [['power', 'workload'], 1000, 3000],
  [['power', 'workload'], 5000, 5000],
  [['workload'], 1000, 1000],
])('with %j, a fault after %i ms of steps waits until %i ms', async ([needs, stepsMs, expectedMs]) => {
  simulateTime()
  const target = { nodes: [], workload: {}, power: { driver: 'engine' }, dataDirectories: ['/var/lib/data'] }
  const unsynced = new UnsyncedWrites()
  await unsynced.begin({ needs } as Scenario, { target } as unknown as Access)
  const began = performance.now()
  await vi.advanceTimersByTimeAsync(Number(stepsMs))
  await unsynced.gathered(untilEnd())
  expect(performance.now() - began).toBeCloseTo(Number(expectedMs), -2)
})
