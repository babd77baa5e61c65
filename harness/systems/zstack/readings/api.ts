// What Haywire reads from the platform's REST API.
import { longTimeouts } from '../../../access/http/exchange.ts'
import type { ReadingResult } from '../../contract/reading.ts'
import { ApiError, type ZstackApi } from '../access/api.ts'
import { hostOf, hostsIn } from '../access/hosts.ts'
import { platformOf } from '../access/platform.ts'
import { type Found, hostsResult, lines } from './results.ts'

export async function readSettings(api: ZstackApi, { signal }: Found): Promise<ReadingResult> {
  const found = await api.read<{ category: string; name: string; value: string | null }>(
    '/global-configurations',
    longTimeouts,
    signal,
  )
  if (found.length === 0) throw new Error('the platform returned no global settings')
  return {
    told: `${found.length} settings`,
    facts: Object.fromEntries(found.map(({ category, name, value }) => [`${category}/${name}`, value ?? ''])),
  }
}

const lists = [
  'zones',
  'clusters',
  'primary-storage',
  'backup-storage',
  'l2-networks',
  'l3-networks',
  'images',
  'instance-offerings',
  'accounts',
  'management-nodes',
]

const noSuchList: (number | undefined)[] = [400, 403, 404, 405, 501]

export async function readLists(api: ZstackApi, { target, signal }: Found): Promise<ReadingResult> {
  const hosts = (await hostsIn(api, signal)).map(host => hostOf(target, host))
  const { facts, working } = hostsResult(hosts)
  for (const list of lists) {
    const rows = await api
      .readAll<{ uuid: string; name?: string; hostName?: string; state?: string; status?: string }>(`/${list}`, {
        patience: longTimeouts,
        signal,
      })
      .catch((error: unknown) => {
        // Not every release has every list.
        if (error instanceof ApiError && noSuchList.includes(error.status)) return undefined
        throw error
      })
    if (!rows) continue
    const others = rows.filter(({ name }) => !target.workload || !name?.startsWith(`${target.workload.prefix}-`))
    facts[list] = lines(others.map(({ name = '', state = '', status = '' }) => `${name} ${state} ${status}`.trim()))
    facts[`names of ${list}`] = others.map(({ name, hostName }) => name ?? hostName).join('\n')
  }
  return {
    told: `${hosts.length} hosts, and ${lists.filter(list => list in facts).length} other lists`,
    facts,
    working,
  }
}

/** Only NeverStop VMs must keep their state. For other VMs, only the HA level is compared. */
export async function readVms(api: ZstackApi, { target, signal }: Found): Promise<ReadingResult> {
  const { vms } = await platformOf(target, api)(signal)
  const unknown =
    target.businessVms === 'all'
      ? []
      : (target.businessVms ?? []).filter(name => !vms.some(vm => vm.name === name || vm.uuid === name))
  return {
    told: vms.map(({ name, level, state }) => `${name} (${level}) ${state}`).join(', ') || 'none',
    facts: {
      'HA levels': vms.map(({ name, level }) => `${name} ${level}`).join('\n'),
      ...Object.fromEntries(vms.flatMap(({ name, level, state }) => (level === 'NeverStop' ? [[name, state]] : []))),
    },
    working: vms.flatMap(({ node, state }) => (state === 'Running' && node !== null ? node : [])),
    ...(unknown.length > 0
      ? {
          differs: `no business VM has the unique name ${unknown.join(' or ')}; if several VMs share a name, use the uuid`,
        }
      : {}),
  }
}
