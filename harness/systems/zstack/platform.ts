// What the platform says of business VMs: which there are, where they run, and which hosts and settings they depend on.
import { longTimeouts } from '../../access/exchange.ts'
import type { ZstackApi } from './api.ts'
import { hostOf, hostsIn, type Host } from './hosts.ts'
import type { ZstackTarget } from './target.ts'

export interface BusinessVm {
  /** without dashes, as the platform and its hosts have it */
  uuid: string
  /** where another VM has the same name, with the beginning of its uuid */
  name: string
  /** another VM has the same name: no page tells which is which */
  alike?: true
  /** what high availability does for it: `NeverStop`, `None` */
  level: string
  /** `Running`, `Stopped`, `Unknown` … */
  state: string
  /** the node of its host; null while it has none */
  node: string | null
}

export interface PlatformWord {
  /** the global switch of high availability */
  haEnabled: boolean
  hosts: Host[]
  /** those that the target leaves to tests */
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

function toldApart(vms: VmInventory[]): (VmInventory & Pick<BusinessVm, 'alike'>)[] {
  const names = Map.groupBy(vms, ({ name }) => name)
  return vms.map(vm =>
    (names.get(vm.name)?.length ?? 0) > 1 ? { ...vm, alike: true, name: `${vm.name} (${vm.uuid.slice(0, 8)})` } : vm,
  )
}

/** A VM's level is asked for once: there may be many of them. */
export function platformOf(
  target: Pick<ZstackTarget, 'nodes' | 'businessVms'>,
  api: ZstackApi,
): (signal: AbortSignal) => Promise<PlatformWord> {
  const levels = new Map<string, string>()
  return async signal => {
    const [haEnabled, hosts, vms] = await Promise.all([
      readHaSwitch(api, signal),
      hostsIn(api, signal),
      // Others are the platform's own, such as virtual routers: whoever stops one takes their network from people's VMs.
      api.readAll<VmInventory>('/vm-instances', { query: 'q=type=UserVm', patience: longTimeouts, signal }),
    ])
    const ours = toldApart(vms).filter(
      ({ name, uuid }) => target.businessVms === 'all' || [name, uuid].some(word => target.businessVms?.includes(word)),
    )
    for (const { uuid } of ours) if (!levels.has(uuid)) levels.set(uuid, await api.levelOf(uuid, longTimeouts, signal))
    return {
      haEnabled: haEnabled === 'true',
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
