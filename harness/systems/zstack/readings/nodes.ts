// What Haywire reads on each node: `zsha`, logs, services and mounts.
import type { Access } from '../../../access.ts'
import { runsAs } from '../../../faults/process/processes.ts'
import type { ReadingResult } from '../../contract/reading.ts'
import { ifReadable } from '../../../unreadable.ts'
import { readFacts } from '../../shared/facts/read-facts.ts'
import { statusOrigin } from '../access/printed-status.ts'
import { versionOn } from '../access/version.ts'
import { configurationFact } from '../facts/configuration.ts'
import { addressesIn, memberRows, serviceRows, type Member } from '../facts/rows.ts'
import type { Sections } from '../facts/sections.ts'
import { isStatusReplaced, statusFacts, volumeWorks } from '../facts/status.ts'
import { wordingFor } from '../labels.ts'
import { type Found, lines, withReasons } from './results.ts'
import type { ZstackTarget } from '../target.ts'
import { completed } from '../../../access/unanswered.ts'

export async function readStatus(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const origin = statusOrigin({ access, node, signal }, 'zsha status')
  const word = await readFacts(statusFacts(target, { namesRenamed: true }), origin)
  const [runsOn, services, alive] = (['runsOn', 'services', 'alive'] as const).map(key => ifReadable(() => word[key]))
  const hostIo = ifReadable(() => word.hostIo)
  return {
    told: runsOn ? `the management VM runs on ${runsOn.join(' and ') || 'no node'}` : '',
    facts: {
      'MN-VM Running On': runsOn?.join(' and ') ?? '',
      'ZStack HA Services': lines(services ?? []),
      'Consul Members': lines(alive ?? []),
      ...(!isStatusReplaced(target) && detailsIn((await origin.ask()).raw, target)),
      'Host I/O': hostIo ?? '',
    },
    working: [...new Set([runsOn, services, alive].flatMap(nodes => nodes ?? []))],
    ...(hostIo && hostIo !== volumeWorks && { differs: `the shared volume is \`${hostIo}\`` }),
    ...withReasons(word),
  }
}

/** What the built-in rules can add to the comparison after the faults. */
function detailsIn(sections: Sections, target: ZstackTarget): Record<string, string> {
  const addresses = (name: 'managementAddress' | 'publicAddress'): string =>
    addressesIn(ifReadable(() => sections.optional(name))?.join('\n') ?? '').join(', ')
  const services = ifReadable(() => serviceRows(sections, target))
  const members = ifReadable(() => memberRows(sections.optional('members') ?? [], target))
  const sayMember = ({ address, isAlive, build = '' }: Member): string =>
    `${address} ${isAlive ? 'alive' : 'not alive'} ${build}`
  return {
    ...(services && { 'ZStack HA Services': lines(services.map(({ address, name }) => `${address} ${name}`)) }),
    ...(members && { 'Consul Members': lines(members.map(sayMember)) }),
    'Management Node IP': addresses('managementAddress'),
    'Public Network IP': addresses('publicAddress'),
  }
}

export async function readConfiguration(node: string, { access, signal }: Found): Promise<ReadingResult> {
  const origin = statusOrigin({ access, node, signal }, 'zsha status-conf')
  const shown = await readFacts({ configuration: configurationFact }, origin)
  const configuration = ifReadable(() => shown.configuration)
  if (configuration === null) throw new Error('it shows no configuration')
  if (configuration === undefined) return { told: '', ...withReasons(shown) }
  return {
    told: `${Object.keys(configuration).length} fields`,
    facts: Object.fromEntries(Object.entries(configuration).map(([name, value]) => [name, JSON.stringify(value)])),
  }
}

export async function readVersion(node: string, { access, signal }: Found): Promise<ReadingResult> {
  const shown = await versionOn({ access, node, signal })
  return { told: ifReadable(() => shown.version) ?? '', ...withReasons(shown) }
}

export async function readLogs(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const { haLogs, agentLog } = wordingFor(target)
  const told = await asRoot(access, node, `ls -d ${haLogs[0]} ${agentLog[0]} 2>&1`, signal)
  const missing = told.split('\n').filter(line => !line.startsWith('/'))
  return { told: told.replaceAll('\n', ', '), ...(missing.length > 0 ? { differs: missing.join('; ') } : {}) }
}

/** Finds a service that scenarios stop, kill or pause. */
export async function readService(
  service: Parameters<typeof runsAs>[0],
  enough: ('unit' | 'process')[],
  node: string,
  { access, signal }: Found,
): Promise<ReadingResult> {
  const found = await runsAs(service, node, { access, signal })
  return found && enough.includes(found)
    ? { told: `a ${found}` }
    : { told: '', differs: `there is no running ${enough.join(' or ')} ${service.argument ?? service.names.join()}` }
}

/** Lists the network mounts, which must be back after a reboot. */
export async function readMounts(node: string, { access, signal }: Found): Promise<ReadingResult> {
  const command = `awk '$3 ~ /^(nfs|ceph|gluster|fuse[.]sshfs|ocfs2|gfs2)/ { print $2, $1, $3 }' /proc/mounts | sort -u`
  const mounted = (await asRoot(access, node, command, signal)).split('\n').filter(line => line !== '')
  return {
    told: mounted.map(line => line.replace(/ .*/, '')).join(', ') || 'none',
    facts: Object.fromEntries(mounted.map(line => [line.replace(/ .*/, ''), line.replace(/^\S+ /, '')])),
  }
}

async function asRoot(access: Access, node: string, command: string, signal: AbortSignal): Promise<string> {
  const result = await access.root(node).run(command, { signal, timeoutMs: 20_000 })
  const { stdout } = completed(`the root shell of ${node}`, result)
  return stdout.trim()
}
