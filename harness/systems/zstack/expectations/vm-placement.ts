// Chooses a business VM of each HA level, and moves them to the host that a scenario needs.
import { longTimeouts } from '../../../access/http/exchange.ts'
import { message, nested } from '../../../message.ts'
import { movingMs } from '../access/api.ts'
import type { ClusterNode } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn } from '../access/hosts.ts'
import { platformOf, type BusinessVm } from '../access/platform.ts'
import { byLevel } from './business-vms.ts'
import { startVmByHand } from './platform-actions.ts'

/** A platform that has just started connects its hosts before it attends to VMs. */
const foundWithin: Duration = '60s'

interface OfEachLevel {
  neverStop: BusinessVm
  none: BusinessVm
}

/** Finds one business VM of each HA level among those that the target file allows, and makes sure that both run. */
export async function vmOfEachLevel(zstack: Zstack): Promise<OfEachLevel> {
  const { api, cluster, story } = zstack
  const observe = platformOf(cluster.target, api)
  const found = await story.expect<Partial<OfEachLevel>>(message('step.business-vms', 'business VMs'), {
    check: byLevel,
    expected: 'a running VM with HA level NeverStop and a VM with HA level None, each with a unique name',
    within: foundWithin,
    every: '500ms',
    look: async signal => {
      const vms = (await observe(signal)).vms.filter(({ alike }) => !alike)
      const neverStop = vms.find(({ level, state }) => level === 'NeverStop' && state === 'Running')
      const none = vms.find(({ level, state }) => level === 'None' && ['Running', 'Stopped'].includes(state))
      return {
        value: { ...(neverStop && { neverStop }), ...(none && { none }) },
        satisfied: neverStop !== undefined && none !== undefined,
        observed: vms.map(({ name, level, state }) => `${name} (${level}) is ${state}`).join(', ') || 'there are none',
      }
    },
  })
  const unknown = (level: string): BusinessVm => {
    return {
      uuid: '',
      name: message('step.vm-of-level-level', 'the VM with HA level {level}', { level }),
      level,
      state: '',
      node: null,
    }
  }
  const { neverStop = unknown('NeverStop'), none = unknown('None') } = found ?? {}
  // An earlier scenario may have stopped it, and the platform does not restart a VM with level None.
  if (none.state === 'Stopped') await startVmByHand(zstack, none)
  return { neverStop, none }
}

/** Live-migrates the VM to the node, unless it is already there. */
async function bringTo(zstack: Zstack, { uuid, name }: BusinessVm, node: ClusterNode): Promise<void> {
  const { api, cluster, story } = zstack
  const observe = async (signal: AbortSignal) =>
    (await platformOf(cluster.target, api)(signal)).vms.find(vm => vm.uuid === uuid)
  await story.expect(message('step.moved', 'migrate {vm} to {node}', { vm: nested(name), node }), {
    check: byLevel,
    expected: message('reason.it-runs-on-node', 'it runs on {node}', { node }),
    acts: true,
    look: async signal => {
      if ((await observe(signal))?.node !== node.name) {
        const hosts = await hostsIn(api, signal)
        const hostUuid = hostAt(cluster.target, hosts, node.name).uuid
        await api.change('PUT', `/vm-instances/${uuid}/actions`, { migrateVm: { hostUuid } }, longTimeouts, movingMs)
      }
      const now = await observe(signal)
      return {
        value: now,
        satisfied: now?.node === node.name && now.state === 'Running',
        observed: `it is ${now?.state} on ${now?.node ?? 'no node'}`,
      }
    },
  })
}

/** Finds one business VM of each HA level, and migrates both to the node. */
export async function vmsOn(zstack: Zstack, node: ClusterNode): Promise<OfEachLevel> {
  const vms = await vmOfEachLevel(zstack)
  for (const vm of [vms.neverStop, vms.none]) await bringTo(zstack, vm, node)
  return vms
}
