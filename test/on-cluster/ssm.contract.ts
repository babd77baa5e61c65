// The faults that need SSM's console, its guard or its database disk keep the contract on its twin.
import { clockOffset, clockOffsetKind } from '../../harness/faults/clock/clock-offset.ts'
import { diskFull, diskFullKind } from '../../harness/faults/disk/disk-full.ts'
import { diskReadOnly, diskReadOnlyKind } from '../../harness/faults/disk/disk-read-only.ts'
import { haStop, haStopKind } from '../../harness/systems/ssm/faults/ha-stop.ts'
import { contractOnCluster, nodes, target } from './cluster.ts'

// The standby: no test has to wait for a failover.
const node = nodes.at(-1) ?? ''
const skip = target.databaseDisk ? undefined : 'this kernel gives containers no loop device for a database disk'

contractOnCluster({
  title: 'its guard',
  kind: clockOffsetKind,
  fault: clockOffset(node, 'ssm-guard', { behind: '10min' }),
})
contractOnCluster({ title: 'by its console', kind: haStopKind, fault: haStop(node) })
contractOnCluster({ title: 'the database disk', kind: diskFullKind, fault: diskFull(node), skip })
contractOnCluster({ title: 'the database disk', kind: diskReadOnlyKind, fault: diskReadOnly(node), skip })
