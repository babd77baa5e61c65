// The table of all that Haywire reads from a ZStack cluster: consoles, services, API lists and pages.
import type { Access } from '../../access.ts'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import { longTimeouts } from '../../access/http/exchange.ts'
import { runsAs } from '../../faults/process/processes.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { ReadingResult, Reader, Reading } from '../contract/reading.ts'
import { dateHeader, readDateHeader } from '../shared/service-clock.ts'
import { ApiError, loggedIn, type ZstackApi } from './access/api.ts'
import { wordOf } from './access/console.ts'
import { endpointsOf } from './endpoints.ts'
import { ZstackGui } from './access/gui.ts'
import { hostOf, hostsIn, type Host } from './access/hosts.ts'
import { parseStatus } from './parse/status.ts'
import { platformOf } from './access/platform.ts'
import { printedStatus } from './access/printed-status.ts'
import type { ZstackTarget } from './target.ts'
import { haSwitchIn, storagesIn, vmShown } from './access/web-work.ts'
import { wordingFor, words } from './labels.ts'

/** Checks and assertions use these names in `needs`. */
export const hostsPageRead = 'hosts-page'
export const settingsPageRead = 'settings-page'
export const storagesPageRead = 'storages-page'
export const vmsPageRead = 'vms-page'
export const configurationRead = 'zsha-configuration'
/** What a scenario needs if it has to find Consul's systemd unit. */
export const consulUnitRead = 'consul-unit'
/** What a scenario needs if it has to find the process of the HA daemon. */
export const daemonRead = 'daemon-z'
/** What a scenario needs if it has to find the process of the host agent. */
export const agentRead = 'hosts-agent'
/**
 * Identifies the agent through which the platform manages a host: a Python process with `kvmagent` in its arguments.
 */
export const hostsAgent = { names: ['python3|python|python2|python2.7'], argument: 'kvmagent' }

type Found = Reader<ZstackTarget>

export function readings(target: ZstackTarget): Reading<ZstackTarget>[] {
  return [
    ...target.nodes.flatMap(({ name: node, root }): Reading<ZstackTarget>[] => [
      {
        name: 'zsha-status',
        called: 'zsha status',
        source: words.runningOn.source,
        sameDuringLoss: /Running On|IP$/,
        node,
        read: found => readStatus(node, found),
      },
      {
        name: configurationRead,
        called: 'zsha status-conf',
        source: words.configuration.source,
        sameDuringLoss: true,
        node,
        read: found => readConfiguration(node, found),
      },
      ...(root
        ? [
            {
              name: 'ha-logs',
              called: 'the logs of the HA suite',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readLogs(node, found),
            },
            {
              name: consulUnitRead,
              called: 'consul as a systemd service',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readService({ names: ['consul'] }, ['unit'], node, found),
            },
            {
              name: daemonRead,
              called: 'the daemon z',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readService({ names: ['z'] }, ['unit', 'process'], node, found),
            },
            {
              name: agentRead,
              called: 'the host agent',
              source: 'zstackio/zstack-utility, kvmagent/zstack-kvmagent',
              node,
              read: (found: Found) => readService(hostsAgent, ['process'], node, found),
            },
            {
              name: 'shared-folders',
              called: 'mounted network file systems',
              source: 'ZStack, high availability of the management VM on shared file systems, 1.2.5',
              sameDuringLoss: true as const,
              node,
              read: (found: Found) => readMounts(node, found),
            },
          ]
        : []),
    ]),
    {
      name: 'platform-settings',
      called: "the platform's global settings",
      source: 'zstackio/zstack 3.0.0, sdk/…/QueryGlobalConfigAction.java',
      sameDuringLoss: true,
      read: found => loggedIn(found, api => readSettings(api, found)),
    },
    {
      name: 'platform-lists',
      called: "the platform's hosts, storages, networks and images",
      source: 'zstackio/zstack 3.0.0, sdk/…/Query…Action.java',
      sameDuringLoss: /^names of /,
      read: found => loggedIn(found, api => readLists(api, found)),
    },
    { name: 'date-header', ...dateHeader, read: found => readDateHeader(endpointsOf(found.target)) },
    ...(target.businessVms === undefined
      ? []
      : [
          {
            name: 'business-vms-by-api',
            called: 'business VMs and their HA levels',
            source: 'zstackio/zstack 3.0.0, sdk/…/QueryVmInstanceAction.java',
            sameDuringLoss: /^HA levels$/,
            read: (found: Found) => loggedIn(found, api => readVms(api, found)),
          },
        ]),
    ...pages(target),
  ]
}

function pages(target: ZstackTarget): Reading<ZstackTarget>[] {
  const page = (
    name: string,
    called: string,
    source: string,
    read: (gui: ZstackGui, found: Found) => Promise<ReadingResult>,
  ) => ({
    name,
    called: `${called} in the web UI`,
    source,
    sameDuringLoss: /^(names of |HA switch)/,
    async read(found: Found) {
      const gui = guiFor(found)
      const result = await read(gui, found)
      await gui.leave(found.signal)
      return result
    },
  })
  const hosts = page(hostsPageRead, 'the hosts', words.hostAddress.source, readHostsPage)
  if (target.businessVms === undefined) return [hosts]
  return [
    hosts,
    page(settingsPageRead, 'the HA switch', words.haSwitch.source, async (gui, { signal }) => {
      const value = await haSwitchIn(gui, signal)
      return { told: `${words.haSwitch.is} is ${value}`, facts: { 'HA switch': value } }
    }),
    page(storagesPageRead, 'the storages', words.urlColumn.source, async (gui, { signal }) => {
      const storages = await storagesIn(gui, signal)
      const rows = storages.map(({ url, ready }) => `${url} ${ready}`)
      return {
        told: rows.join(', '),
        facts: { storages: lines(rows), 'names of storages': storages.map(({ url }) => url).join('\n') },
      }
    }),
    page(vmsPageRead, 'business VMs', words.vmInstances.source, async (gui, found) => {
      const { vms } = await loggedIn(found, api => platformOf(found.target, api)(found.signal))
      const names = vms.flatMap(({ name, alike }) => (alike ? [] : [name]))
      return { told: `${await vmShown(gui, names, found.signal)} can be selected` }
    }),
  ]
}

const opened = new WeakMap<KeptBrowser, { labels: string; gui: ZstackGui }>()

/** All pages share one login, because the platform allows only so many. */
function guiFor({ browser, target }: Found): ZstackGui {
  const [known, labels] = [opened.get(browser), JSON.stringify(target.words ?? {})]
  const gui = known?.labels === labels ? known.gui : new ZstackGui(target, browser)
  opened.set(browser, { labels, gui })
  return gui
}

async function readStatus(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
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
  return hostIo === null || hostIo === 'done.'
    ? { told, facts, working }
    : { told, facts, working, differs: `the shared volume is \`${hostIo}\``, instead: { hostIoWorks: hostIo } }
}

async function readConfiguration(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const { configuration } = parseStatus(await printedStatus(access, node, signal, 'zsha status-conf'), target)
  if (!configuration) throw new Error('it shows no configuration')
  return {
    told: `${Object.keys(configuration).length} fields`,
    facts: Object.fromEntries(Object.entries(configuration).map(([name, value]) => [name, JSON.stringify(value)])),
  }
}

async function readLogs(node: string, { target, access, signal }: Found): Promise<ReadingResult> {
  const { haLogs, agentLog } = wordingFor(target)
  const told = await asRoot(access, node, `ls -d ${haLogs[0]} ${agentLog[0]} 2>&1`, signal)
  const missing = told.split('\n').filter(line => !line.startsWith('/'))
  return { told: told.replaceAll('\n', ', '), ...(missing.length > 0 ? { differs: missing.join('; ') } : {}) }
}

/** Finds a service that scenarios stop, kill or pause. */
async function readService(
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
async function readMounts(node: string, { access, signal }: Found): Promise<ReadingResult> {
  const command = `awk '$3 ~ /^(nfs|ceph|gluster|fuse[.]sshfs|ocfs2|gfs2)/ { print $2, $1, $3 }' /proc/mounts | sort -u`
  const mounted = (await asRoot(access, node, command, signal)).split('\n').filter(line => line !== '')
  return {
    told: mounted.map(line => line.replace(/ .*/, '')).join(', ') || 'none',
    facts: Object.fromEntries(mounted.map(line => [line.replace(/ .*/, ''), line.replace(/^\S+ /, '')])),
  }
}

async function readSettings(api: ZstackApi, { signal }: Found): Promise<ReadingResult> {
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

async function readLists(api: ZstackApi, { target, signal }: Found): Promise<ReadingResult> {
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
        if (error instanceof ApiError) return undefined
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

function hostsResult(hosts: Host[]): Required<Pick<ReadingResult, 'facts' | 'working'>> {
  return {
    facts: {
      hosts: lines(hosts.map(({ node, state, status }) => `${node} ${state} ${status}`)),
      'names of hosts': hosts.map(({ node }) => node).join('\n'),
    },
    working: hosts.flatMap(({ node, status }) => (status === 'Connected' ? node : [])),
  }
}

/** Only NeverStop VMs must keep their state. For other VMs, only the HA level is compared. */
async function readVms(api: ZstackApi, { target, signal }: Found): Promise<ReadingResult> {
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

async function readHostsPage(gui: ZstackGui, { target, signal }: Found): Promise<ReadingResult> {
  try {
    const hosts = await gui.hosts(signal)
    return {
      told: hosts.map(({ node, state, status }) => `${node} ${state}, ${status}`).join('; '),
      ...hostsResult(hosts),
    }
  } catch (error) {
    signal.throwIfAborted()
    const instead = await gui.hostColumns(signal).catch(() => ({}))
    const differs = (error as Error).message.split('\n')[0] ?? `no hosts of ${target.name} are shown`
    return { told: '', differs, ...(Object.keys(instead).length > 0 ? { instead } : {}) }
  }
}

function lines(all: string[]): string {
  return all.toSorted().join('\n')
}

async function asRoot(access: Access, node: string, command: string, signal: AbortSignal): Promise<string> {
  const { stdout } = await access.root(node).run(command, { signal, timeoutMs: 20_000 })
  return stdout.trim()
}

export const mayDiffer: MayDiffer[] = [
  {
    fact: '^zsha-status: MN-VM Running On',
    alike: true,
    why: 'the management VM fails over, and never fails back automatically',
  },
]
