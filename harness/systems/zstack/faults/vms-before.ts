// VMs that ran on hosts which are about to be maintained: where there is no other host for one, the platform stops it, and
// high availability starts only some of them again.
import { longTimeouts } from '../../../access/exchange.ts'
import { movingMs, type ZstackApi } from '../api.ts'
import type { VmInventory } from '../platform.ts'

/** By uuid. */
export type VmStates = Record<string, string>

const query = 'fields=uuid,state,hostUuid'

/** Virtual routers, too: without them VMs that run again have no network. */
export async function runningOn(hosts: readonly string[], api: ZstackApi, signal: AbortSignal): Promise<VmStates> {
  const vms = await api.readAll<VmInventory>('/vm-instances', { query, patience: longTimeouts, signal })
  return Object.fromEntries(
    vms
      .filter(vm => vm.state === 'Running' && hosts.includes(vm.hostUuid ?? ''))
      .map(({ uuid, state }) => [uuid, state]),
  )
}

/** Starts those that are stopped; says what does not run yet, and nothing once all do. */
export async function putBack(before: VmStates, api: ZstackApi, signal: AbortSignal): Promise<string | undefined> {
  const ran = Object.keys(before).filter(uuid => before[uuid] === 'Running')
  if (ran.length === 0) return undefined
  const vms = await api.readAll<VmInventory>('/vm-instances', { query, patience: longTimeouts, signal })
  // One that has been deleted meanwhile is nobody's to start. Of one whose host was lost the platform may not know yet.
  const away = vms.filter(({ uuid, state }) => ran.includes(uuid) && state !== 'Running')
  const failed: string[] = []
  for (const { uuid } of away.filter(({ state }) => state === 'Stopped')) {
    const outcome = await api.change(
      'PUT',
      `/vm-instances/${uuid}/actions`,
      { startVmInstance: {} },
      longTimeouts,
      movingMs,
    )
    if (outcome.state !== 'done') failed.push(`${uuid}: ${outcome.why}`)
  }
  return away.length === 0
    ? undefined
    : `${away.length} VMs did not run${failed.length > 0 ? `, and could not be started: ${failed.join('; ')}` : ''}`
}
