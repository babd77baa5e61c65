// What Haywire reads on each node: `zsha`, logs, services and mounts.
import type { Access } from '../../../access.ts'
import { runsAs } from '../../../faults/process/processes.ts'
import type { ReadingResult } from '../../contract/reading.ts'
import { wordOf } from '../access/console.ts'
import { parseStatus } from '../parse/status.ts'
import { printedStatus } from '../access/printed-status.ts'
import { wordingFor } from '../labels.ts'
import { type Found, lines } from './results.ts'
import { completed } from '../../../access/unanswered.ts'

export async function readStatus(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const printed = await printedStatus(access, node, signal)
  const { members, services, managementAddress, publicAddress } = parseStatus(printed, target)
  const { runsOn, hostIo, alive, services: serving } = wordOf(printed, target)
  const working = [...new Set([...runsOn, ...serving, ...(alive ?? [])])]
  const told = `the management VM runs on ${runsOn.join(' and ') || 'no node'}`
  const facts = {
    'MN-VM Running On': runsOn.join(' and '),
    'ZStack HA Services': lines(services.map(({ address, name }) => `${address} ${name}`)),
    'Consul Members': lines((members ?? []).map(({ address, status, build }) => `${address} ${status} ${build}`)),
    'Management Node IP': managementAddress ?? '',
    'Public Network IP': publicAddress ?? '',
    'Host I/O': hostIo ?? '',
  }
  // The health check has already seen how a working volume is reported. Any other text is a failure, not a new label.
  return hostIo === null || hostIo === 'done.'
    ? { told, facts, working }
    : { told, facts, working, differs: `the shared volume is \`${hostIo}\`` }
}

export async function readConfiguration(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const { configuration } = parseStatus(await printedStatus(access, node, signal, 'zsha status-conf'), target)
  if (!configuration) throw new Error('it shows no configuration')
  return {
    told: `${Object.keys(configuration).length} fields`,
    facts: Object.fromEntries(Object.entries(configuration).map(([name, value]) => [name, JSON.stringify(value)])),
  }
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
