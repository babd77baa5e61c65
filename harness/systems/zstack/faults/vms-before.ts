// Saves and restores the VMs that run on hosts before maintenance. The platform stops a VM that it cannot migrate, and
// restarts only some of them.
import { longTimeouts } from '../../../access/http/exchange.ts'
import { movingMs, type ZstackApi } from '../access/api.ts'
import type { VmInventory } from '../access/platform.ts'

/** Each VM's state, by uuid. */
export type VmStates = Record<string, string>

const query = 'fields=uuid,state,hostUuid'

/** Includes virtual routers, because the restarted VMs would have no network without them. */
export async function runningOn(hosts: readonly string[], api: ZstackApi, signal: AbortSignal): Promise<VmStates> {
  const vms = await api.readAll<VmInventory>('/vm-instances', { query, patience: longTimeouts, signal })
  return Object.fromEntries(
    vms
      .filter(vm => vm.state === 'Running' && hosts.includes(vm.hostUuid ?? ''))
      .map(({ uuid, state }) => [uuid, state]),
  )
}

/** Starts the saved VMs that are stopped. Returns what is still wrong, or undefined once all of them run. */
export async function putBack(before: VmStates, api: ZstackApi, signal: AbortSignal): Promise<string | undefined> {
  const ran = Object.keys(before).filter(uuid => before[uuid] === 'Running')
  if (ran.length === 0) return undefined
  const vms = await api.readAll<VmInventory>('/vm-instances', { query, patience: longTimeouts, signal })
  // Deleted VMs are ignored. A VM whose host was lost may still be in an unknown state.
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
