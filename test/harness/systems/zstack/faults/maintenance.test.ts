// Maintenance mode meets the fault contract, against the API of the twin's management VM.
import { longTimeouts } from '../../../../../harness/access/http/exchange.ts'
import { ZstackApi } from '../../../../../harness/systems/zstack/access/api.ts'
import { maintenance, maintenanceKind } from '../../../../../harness/systems/zstack/faults/maintenance.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { startPlatform } from '../../../../containers/zstack/twin-platform.ts'

const managementVm = await startPlatform()

faultContract({
  title: "in the twin's own API",
  kind: maintenanceKind,
  open: async () => ({
    access: new MemoryCluster({ target: { ...memoryTarget, managementVm } as never }),
    fault: maintenance('primary-node'),
    async inForce() {
      const hosts = await new ZstackApi({ managementVm } as never).read<{ state: string }>('/hosts', longTimeouts)
      return hosts.some(({ state }) => state !== 'Enabled')
    },
  }),
})
