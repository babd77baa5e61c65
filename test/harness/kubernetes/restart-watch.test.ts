// A member that goes down has crashed, unless a fault removed its pod or cut its worker's power.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultsOf } from '../../../harness/checks/analysis/faults.ts'
import { fencingsOf, describeFencing } from '../../../harness/checks/analysis/fencings.ts'
import type { Fault } from '../../../harness/fault.ts'
import { deletePod, powerOff } from '../../../harness/faults/index.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { membersOf } from '../../../harness/kubernetes/members.ts'
import type { Pod } from '../../../harness/kubernetes/objects.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { RestartWatch } from '../../../harness/kubernetes/restart-watch.ts'
import { viewOf } from '../checks/literal.ts'
import { podCluster } from '../faults/kubernetes/cluster.ts'
import { fakePod } from './fake-kubectl.ts'

function running(containerID: string, uid = 'uid-db-0'): Pod {
  const containerStatuses = [{ name: 'db', containerID, ready: true, restartCount: 0, state: { running: {} } }]
  return fakePod('db-0', { metadata: { uid }, status: { containerStatuses } })
}

const exited = 'db-0 crashed: its container exited'

test.for<{ title: string; fault?: Fault; pods: Pod[]; crashes: string[]; cutShort?: true }>([
  { title: 'a restart', pods: [running('last')], crashes: [exited] },
  { title: 'a replacement', pods: [running('last', 'new')], crashes: ['db-0 crashed: its pod was removed'] },
  { title: 'a deletion', fault: deletePod('db-0'), pods: [running('last', 'new')], crashes: [], cutShort: true },
  {
    title: 'a deletion, whose replacement exits',
    fault: deletePod('db-0'),
    pods: [running('first', 'new'), running('last', 'new')],
    crashes: [exited],
    cutShort: true,
  },
  { title: 'a power loss', fault: powerOff('db-0'), pods: [running('last')], crashes: [] },
])('$title', async ({ fault, pods, crashes, cutShort }) => {
  const { parts, put, target } = podCluster()
  using power = new RestartWatch(parts)
  await power.start()
  if (fault) await new Leases({ ...parts, power }).inject(fault)
  pods.forEach(put)
  await expect.poll(() => membersOf(target).podOf('db-0')).toMatchObject({ containerId: 'last' })
  await power.stop()
  const view = { ...viewOf({}), events: readHistory(join(parts.folder, 'history.jsonl')) }
  expect(fencingsOf(view).map(one => describeFencing(one).replace(/ (?:between|at) .*/, ''))).toEqual(crashes)
  expect(faultsOf(view)[0]?.cutShort).toBe(cutShort)
})
