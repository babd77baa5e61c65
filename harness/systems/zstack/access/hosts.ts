// The platform's view of its hosts: their administrative state and their connection status.
import { longTimeouts } from '../../../access/http/exchange.ts'
import type { ZstackApi } from './api.ts'
import { nodeAt } from '../facts/status.ts'
import type { ZstackTarget } from '../target.ts'
import { anyOf, type ZstackWording } from '../labels.ts'

export interface Host {
  /** The node's name, or its address if it is not in the target file. */
  node: string
  state: 'Enabled' | 'Disabled' | 'PreMaintenance' | 'Maintenance'
  status: 'Connected' | 'Connecting' | 'Disconnected'
}

/** The fields of the API's host inventory that Haywire uses. */
export interface HostInventory {
  uuid: string
  clusterUuid?: string
  managementIp: string
  state: Host['state']
  status: Host['status']
}

export function hostOf(target: Pick<ZstackTarget, 'nodes'>, { managementIp, state, status }: HostInventory): Host {
  return { node: nodeAt(target, managementIp) ?? managementIp, state, status }
}

/** All of the platform's hosts, which may be many more than the cluster's nodes. */
export function hostsIn(api: ZstackApi, signal: AbortSignal): Promise<HostInventory[]> {
  return api.readAll<HostInventory>('/hosts', { patience: longTimeouts, signal })
}

/** Finds the host that has one of the node's addresses. */
export function hostAt(target: Pick<ZstackTarget, 'nodes'>, hosts: HostInventory[], node: string): HostInventory {
  const found = hosts.find(({ managementIp }) => nodeAt(target, managementIp) === node)
  if (!found) throw new Error(`the platform has no host at an address of ${node}`)
  return found
}

/** The text that the web UI shows for each state. */
export function statesIn(wording: ZstackWording): Record<Host['state'], RegExp> {
  return {
    Enabled: anyOf(wording.enabled),
    Disabled: anyOf(wording.disabled),
    PreMaintenance: anyOf(wording.preMaintenance),
    Maintenance: anyOf(wording.maintenance),
  }
}
export function statusesIn(wording: ZstackWording): Record<Host['status'], RegExp> {
  return {
    Connected: anyOf(wording.connected),
    Connecting: anyOf(wording.connecting),
    Disconnected: anyOf(wording.disconnected),
  }
}

/** Returns the key whose pattern matches all words of the cell, or undefined unless exactly one matches. */
export function wordIn<Word extends string>(words: Record<Word, RegExp>, cell: string): Word | undefined {
  const found = (Object.keys(words) as Word[]).filter(word =>
    new RegExp(`^[^\\p{L}]*(?:${words[word].source})[^\\p{L}\\d?]*$`, 'iu').test(cell.trim()),
  )
  return found.length === 1 ? found[0] : undefined
}
