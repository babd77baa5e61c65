// The faults that any node can suffer keep the contract in containers that have systemd, sshd and two networks.
import { engineDisconnect, engineDisconnectKind } from '../../harness/faults/network/engine-disconnect.ts'
import { nodeContracts, partitionContracts } from './any-node.ts'
import { contractOnCluster, nodes, target, unreachable, untilHealthy } from './cluster.ts'
import { powerLossContract } from './data-disks.ts'
import { keyExchangeContract } from './key-exchange.ts'

const [node = ''] = nodes

for (const contract of [
  ...partitionContracts('heartbeat'),
  {
    title: 'from one network',
    kind: engineDisconnectKind,
    fault: engineDisconnect(node, ['heartbeat']),
    seen: unreachable('heartbeat'),
  },
  {
    title: 'from every network',
    kind: engineDisconnectKind,
    fault: engineDisconnect(node, ['public', 'heartbeat']),
    seen: unreachable('public'),
  },
  ...nodeContracts('heartbeat'),
])
  contractOnCluster({ ...contract, ready: () => untilHealthy() })

powerLossContract({ target, node: 'node-2', hasDisks: target.dataDirectories !== undefined })
keyExchangeContract()
