// Healing the by-hand fault undoes the changes that a scenario made in the web UI.
import { expect, test } from 'vitest'
import { longTimeouts } from '../../../../../harness/access/http/exchange.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { ZstackApi } from '../../../../../harness/systems/zstack/access/api.ts'
import {
  savePlatformState,
  savePlatformStateKind,
} from '../../../../../harness/systems/zstack/faults/save-platform-state.ts'
import { haSwitchPath } from '../../../../../harness/systems/zstack/access/platform.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { runFiles } from '../../../../run-files.ts'
import { startPlatform } from '../../../../containers/zstack/twin-platform.ts'

const managementVm = await startPlatform()
const access = new MemoryCluster({ target: { ...memoryTarget, managementVm } as never })

faultContract({
  title: "in the twin's own API",
  kind: savePlatformStateKind,
  open: async () => ({ access, fault: savePlatformState(memoryTarget as never) }),
})

test('the hosts and the HA switch are restored', async () => {
  const api = new ZstackApi({ managementVm } as never)
  const said = async () => ({
    hosts: (await api.read<{ state: string }>('/hosts', longTimeouts)).map(({ state }) => state),
    haSwitch: (await api.read<{ value: string }>('/global-configurations?q=category=ha', longTimeouts))[0]?.value,
  })
  const leases = new Leases({ access, ...runFiles(), kinds: { [savePlatformStateKind.name]: savePlatformStateKind } })
  const lease = await leases.inject(savePlatformState(memoryTarget as never))
  const [host] = await api.read<{ uuid: string }>('/hosts', longTimeouts)
  await api.change('PUT', `/hosts/${host?.uuid}/actions`, { changeHostState: { stateEvent: 'maintain' } }, longTimeouts)
  await api.change('PUT', `${haSwitchPath}/actions`, { updateGlobalConfig: { value: 'false' } }, longTimeouts)
  expect(await said()).toEqual({ hosts: ['Maintenance', 'Enabled'], haSwitch: 'false' })
  await lease.heal()
  expect(await said()).toEqual({ hosts: ['Enabled', 'Enabled'], haSwitch: 'true' })
})
