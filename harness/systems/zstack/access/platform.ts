// Reads the business VMs, their hosts and the global HA switch from the platform's API.
import { longTimeouts } from '../../../access/http/exchange.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { ZstackApi } from './api.ts'
import { hostOf, hostsIn, type Host } from './hosts.ts'
import type { ZstackTarget } from '../target.ts'

export interface BusinessVm {
  /** Without dashes, as the platform reports it. */
  uuid: string
  /** The VM's name, followed by the start of its uuid if the name is not unique. */
  name: string
  /** Another VM has the same name, so the web UI cannot tell them apart. */
  alike?: true
  /** The HA level: `NeverStop` or `None`. */
  level: string
  /** `Running`, `Stopped`, `Unknown` … */
  state: string
  /** The node that hosts the VM, or null if it has no host. */
  node: string | null
}

export interface PlatformWord {
  /** The global HA switch. */
  haEnabled: boolean
  hosts: Host[]
  /** The business VMs that the target file allows tests to use. */
  vms: BusinessVm[]
}

export interface VmInventory {
  uuid: string
  name: string
  state: string
  hostUuid?: string | null
}

export const haSwitchPath = '/global-configurations/ha/enable'

export function readHaSwitch(api: ZstackApi, signal: AbortSignal): Promise<string> {
  return readSetting(api, { category: 'ha', name: 'enable' }, signal)
}

export async function readSetting(
  api: ZstackApi,
  wanted: { category: string; name: string },
  signal: AbortSignal,
): Promise<string> {
  const settings = await api.read<{ name: string; value: string }>(
    `/global-configurations?q=category=${wanted.category}&q=name=${wanted.name}`,
    longTimeouts,
    signal,
  )
  const found = settings.find(({ name }) => name === wanted.name)
  if (!found) throw new Error(`the platform has no global setting ${wanted.category}/${wanted.name}`)
  return found.value
}

function isOn(haSwitch: string): boolean {
  if (!/^(?:true|false)$/i.test(haSwitch)) throw new Unreadable(`the HA switch is ${JSON.stringify(haSwitch)}`)
  return haSwitch.toLowerCase() === 'true'
}

function withUniqueNames(vms: VmInventory[]): (VmInventory & Pick<BusinessVm, 'alike'>)[] {
  const names = Map.groupBy(vms, ({ name }) => name)
  return vms.map(vm =>
    (names.get(vm.name)?.length ?? 0) > 1 ? { ...vm, alike: true, name: `${vm.name} (${vm.uuid.slice(0, 8)})` } : vm,
  )
}

/** Returns a function that reads the platform's state. HA levels are cached, because each takes a request. */
export function platformOf(
  target: Pick<ZstackTarget, 'nodes' | 'businessVms'>,
  api: ZstackApi,
): (signal: AbortSignal) => Promise<PlatformWord> {
  const levels = new Map<string, string>()
  return async signal => {
    const [haEnabled, hosts, vms] = await Promise.all([
      readHaSwitch(api, signal),
      hostsIn(api, signal),
      // Skip the platform's own VMs, such as virtual routers: stopping one would cut off the business VMs' network.
      api.readAll<VmInventory>('/vm-instances', { query: 'q=type=UserVm', patience: longTimeouts, signal }),
    ])
    const ours = withUniqueNames(vms).filter(
      ({ name, uuid }) => target.businessVms === 'all' || [name, uuid].some(word => target.businessVms?.includes(word)),
    )
    for (const { uuid } of ours) if (!levels.has(uuid)) levels.set(uuid, await api.levelOf(uuid, longTimeouts, signal))
    return {
      haEnabled: isOn(haEnabled),
      hosts: hosts.map(host => hostOf(target, host)),
      vms: ours.map(({ uuid, name, alike, state, hostUuid }) => {
        const host = hosts.find(host => host.uuid === hostUuid)
        return {
          uuid,
          name,
          ...(alike && { alike }),
          level: levels.get(uuid) ?? 'None',
          state,
          node: host ? hostOf(target, host).node : null,
        }
      }),
    }
  }
}
