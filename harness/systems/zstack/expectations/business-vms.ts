// Scenario steps for business VMs and their hosts. Changes go through the web UI and are confirmed through the API.
import { AccessError, quote, type Access } from '../../../access.ts'
import { longTimeouts } from '../../../access/http/exchange.ts'
import { listed, message, nested } from '../../../message.ts'
import { movingMs } from '../access/api.ts'
import type { ClusterNode } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { StepEvent } from '../../../history/history.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import { startVmAction } from '../checks/vm-starts.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn, statusesIn, wordIn, type Host } from '../access/hosts.ts'
import { haSwitchPath, platformOf, type BusinessVm, type PlatformWord } from '../access/platform.ts'
import { hostsPageRead, settingsPageRead, storagesPageRead, vmsPageRead } from '../readings.ts'
import { changeHosts, setHaSwitch, startVm, storagesIn } from '../access/web-work.ts'

const byLevel = 'business-vms-by-their-level'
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

/** Expects the platform's API to report the given state. `vms` is keyed by VM name, and `hosts` by node name. */
export async function expectPlatform(
  { api, cluster, story }: Zstack,
  title: string,
  expected: {
    haEnabled?: boolean
    vms?: Record<string, Partially<BusinessVm>>
    hosts?: Record<string, Partially<Host>>
  },
  { check = byLevel, ...wait }: ExpectOptions & { check?: string } = {},
): Promise<void> {
  const observe = platformOf(cluster.target, api)
  await story.expect(title, {
    check,
    expected: say(expected),
    every: '500ms',
    ...wait,
    look: async signal => {
      const { haEnabled, vms, hosts }: PlatformWord = await observe(signal)
      const word = {
        haEnabled,
        vms: Object.fromEntries(vms.map(vm => [vm.name, vm])),
        hosts: Object.fromEntries(hosts.map(host => [host.node, host])),
      }
      return shows(word, expected)
    },
  })
}

const stateWhen = { runs: 'Running', 'runs again': 'Running', 'stays stopped': 'Stopped' }

/** Expects a business VM to be in the given state. */
export function expectVm(
  zstack: Zstack,
  { name }: BusinessVm,
  does: keyof typeof stateWhen,
  wait: ExpectOptions,
): Promise<void> {
  const vm = nested(name)
  const title = {
    runs: message('step.runs', '{vm} runs', { vm }),
    'runs again': message('fault.runs-again', '{vm} runs again', { vm }),
    'stays stopped': message('step.stays-stopped', '{vm} stays stopped', { vm }),
  }[does]
  return expectPlatform(zstack, title, { vms: { [name]: { state: stateWhen[does] } } }, wait)
}

/** Expects the VM's QEMU process on its host. The platform may still report a VM as running after it has died. */
export async function expectProcess({ api, cluster, story, timeouts }: Zstack, vm: BusinessVm): Promise<void> {
  const observe = platformOf(cluster.target, api)
  await story.expect(message('step.process', 'the process of {vm}', { vm: nested(vm.name) }), {
    check: byLevel,
    expected: 'a process on the host that the platform reports',
    within: timeouts.restarted,
    every: '500ms',
    look: async signal => {
      const node = (await observe(signal)).vms.find(({ uuid }) => uuid === vm.uuid)?.node ?? null
      const found = node !== null && (await pidsOf([vm], cluster.access, node, signal)).length > 0
      return { value: found, satisfied: found, observed: `${found ? 'a' : 'no'} process on ${node ?? 'any host'}` }
    },
  })
}

/** Expects the VMs to keep their processes on the host while `meanwhile` runs, and for a while afterwards. */
export async function expectGoOn(
  { cluster, story, timeouts }: Zstack,
  host: ClusterNode,
  vms: readonly BusinessVm[],
  meanwhile: () => Promise<void>,
): Promise<void> {
  const title = message('step.processes', 'the processes of {vms} on {node}', {
    vms: listed(vms),
    node: host,
  })
  const observe = (signal: AbortSignal): Promise<string[]> => pidsOf(vms, cluster.access, host.name, signal)
  const before = await story.expect(title, {
    check: byLevel,
    expected: `${vms.length} processes`,
    look: async signal => {
      const pids = await observe(signal)
      const value = pids.join(' and ')
      return { value, satisfied: pids.length === vms.length, observed: value || 'none' }
    },
  })
  await meanwhile()
  await story.expect(title, {
    check: byLevel,
    expected: `the same processes: ${before ?? ''}`,
    for: timeouts.untouched,
    every: '500ms',
    look: async signal => {
      const value = (await observe(signal)).join(' and ')
      return { value, satisfied: value === before, observed: value || 'none' }
    },
  })
}

/** The pids of the VMs on a node. Rejects if pgrep is missing or fails, because that says nothing about the VMs. */
async function pidsOf(
  vms: readonly BusinessVm[],
  access: Access,
  node: string,
  signal: AbortSignal,
): Promise<string[]> {
  const uuids = vms.map(({ uuid }) => withDashes(uuid)).join('|')
  // The brackets keep the pattern from matching the shell that runs pgrep.
  const { code, stdout, stderr } = await access.root(node).run(`pgrep -f '[-]uuid (${uuids})'`, { signal })
  // pgrep exits 1 if no process matches.
  if (code === 0 || code === 1) return stdout.split('\n').filter(pid => pid !== '')
  throw new AccessError(
    'broken',
    `cannot list the VM processes on ${node}: pgrep exited ${code} (${stderr.trim()}). Check that procps is installed.`,
  )
}

/** Sets a VM's HA level to NeverStop and back to None, and expects the platform to report each change. */
export async function expectLevelTaken({ api, story }: Zstack, { uuid, name }: BusinessVm): Promise<void> {
  await story.expect(
    message('step.level-set-to-neverstop-and-taken', 'set the HA level of {vm} to NeverStop, then back to None', {
      vm: nested(name),
    }),
    {
      check: byLevel,
      expected: 'NeverStop, then None',
      acts: true,
      look: async signal => {
        const path = `/vm-instances/${uuid}/ha-levels`
        const found: string[] = []
        try {
          await api.change('POST', path, { params: { level: 'NeverStop' } }, longTimeouts)
          found.push(await api.levelOf(uuid, longTimeouts, signal))
        } finally {
          await api.change('DELETE', path, undefined, longTimeouts)
        }
        found.push(await api.levelOf(uuid, longTimeouts, signal))
        return { value: found, satisfied: found.join() === 'NeverStop,None', observed: found.join(', then ') }
      },
    },
  )
}

/** Formats a VM's uuid with dashes, as it appears in QEMU's arguments. */
export function withDashes(uuid: string): string {
  return uuid.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}

/** Expects the web UI to show the image server and the primary storage as connected. */
export async function expectStorages({ gui, story, timeouts }: Zstack, { rows }: { rows: string[] }): Promise<void> {
  await story.expect(
    message('step.image-server-and-primary-storage', 'image server and primary storage in the web UI'),
    {
      check: 'gui-as-documented',
      needs: [storagesPageRead],
      rows,
      expected: 'both are connected',
      within: timeouts.shown,
      every: '1s',
      look: async signal => {
        const found = await storagesIn(gui, signal)
        return {
          value: found,
          satisfied:
            found.length > 1 && found.every(({ ready }) => wordIn(statusesIn(gui.wording), ready) === 'Connected'),
          observed: found.map(({ url, ready }) => `${url} ${ready}`).join(', '),
        }
      },
    },
  )
}

/** Expects the image server and the primary storage on the same file server as the management VM's image. */
export async function expectStoragesShared(
  { cluster, gui, story, timeouts }: Zstack,
  { ImageFolder }: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await story.expect(
    message(
      'step.urls-of-image-server-and-primary',
      'the URLs of the image server and the primary storage in the web UI',
    ),
    {
      check: 'gui-as-documented',
      needs: [storagesPageRead, 'manual-setup'],
      rows,
      expected: 'both are on the shared file system',
      within: timeouts.shown,
      every: '1s',
      async look(signal) {
        const { stdout } = await cluster.access
          .console(cluster.nodes[0]?.name ?? '')
          .run(`findmnt -n -o SOURCE --target ${quote(String(ImageFolder))}`, { signal, timeoutMs: 20_000 })
        const server = /^(\S+):\//.exec(stdout)?.[1]
        const found = (await storagesIn(gui, signal)).map(({ url }) => url)
        return {
          value: found,
          satisfied: server !== undefined && found.length > 1 && found.every(url => url.startsWith(`${server}:/`)),
          observed: `${found.join(', ')}; the image is on ${stdout.trim()}`,
        }
      },
    },
  )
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

/** Expects the VM to run on a host other than the lost one. */
export function expectRunsWithout(
  zstack: Zstack,
  lost: ClusterNode,
  { name }: BusinessVm,
  { rows }: { rows: string[] },
): Promise<void> {
  return expectPlatform(
    zstack,
    message('step.runs-on-another-host', '{vm} runs on another host', { vm: nested(name) }),
    { vms: { [name]: { state: 'Running', node: new RegExp(`^(?!${lost}$)`) } } },
    { within: zstack.timeouts.restarted, rows },
  )
}

/** Enables hosts or puts them into maintenance mode in the web UI, and expects the page and the API to confirm it. */
export async function setHostsByHand(
  zstack: Zstack,
  nodes: readonly ClusterNode[],
  state: 'Enabled' | 'Maintenance',
  { rows }: { rows: string[] },
): Promise<void> {
  const { api, cluster, gui, timeouts } = zstack
  const action = state === 'Enabled' ? 'enable' : 'maintain'
  const title =
    state === 'Enabled'
      ? message('step.enable-in-web-ui', 'enable {nodes} in the web UI', { nodes: nodes.join(', ') })
      : message('step.maintain-in-web-ui', 'put {nodes} into maintenance mode in the web UI', {
          nodes: nodes.join(', '),
        })
  await act(zstack, title, hostsPageRead, {
    async onPage(signal) {
      const hosts = await hostsIn(api, signal)
      const addresses = nodes.map(({ name }) => hostAt(cluster.target, hosts, name).managementIp)
      await changeHosts(gui, addresses, action, signal)
    },
    async byApi(signal) {
      const hosts = await hostsIn(api, signal)
      return nodes.map(({ name }): [string, object] => [
        `/hosts/${hostAt(cluster.target, hosts, name).uuid}`,
        { changeHostState: { stateEvent: action } },
      ])
    },
  })
  const expected = Object.fromEntries(nodes.map(({ name }) => [name, { state }]))
  await zstack.expectHosts(expected, { within: timeouts.hosts, rows })
  await expectPlatform(
    zstack,
    message('step.hosts-by-api', 'the hosts in the API'),
    { hosts: expected },
    { check: 'gui-as-documented', within: zstack.timeouts.shown, rows },
  )
}

/** Sets the global HA switch in the web UI, and expects the API to confirm it. */
export async function setHaSwitchByHand(zstack: Zstack, wanted: boolean, { rows }: { rows: string[] }): Promise<void> {
  await act(
    zstack,
    message('step.set-in-web-ui', 'set {switch} to {value} in the web UI', {
      switch: '云主机高可用全局开关',
      value: String(wanted),
    }),
    settingsPageRead,
    {
      onPage: signal => setHaSwitch(zstack.gui, wanted, signal),
      byApi: async () => [[haSwitchPath, { updateGlobalConfig: { value: String(wanted) } }]],
    },
  )
  await expectPlatform(
    zstack,
    message('step.ha-switch-by-api', 'the HA switch in the API'),
    { haEnabled: wanted },
    { check: 'gui-as-documented', within: zstack.timeouts.shown, rows },
  )
}

/** Expects the platform to refuse to start the VM. Call this while no host is enabled. */
export async function expectStartRefused({ api, story }: Zstack, { uuid, name }: BusinessVm): Promise<void> {
  await story.expect(
    message('step.to-be-started-while-no-host', 'try to start {vm} while no host is enabled', { vm: nested(name) }),
    {
      check: byLevel,
      expected: 'the platform refuses',
      acts: true,
      look: async () => {
        const path = `/vm-instances/${uuid}/actions`
        const outcome = await api.change('PUT', path, { startVmInstance: {} }, longTimeouts)
        const done = outcome.state === 'done'
        return { value: outcome, satisfied: !done, observed: done ? 'the platform started the VM' : outcome.why }
      },
    },
  )
}

/** Starts the VM in the web UI, and expects the platform to report it as running. */
export async function startVmByHand(zstack: Zstack, vm: BusinessVm, { rows }: ExpectOptions = {}): Promise<void> {
  await act(
    zstack,
    message('step.started-by-hand-in-web-ui', 'start {vm} manually in the web UI', { vm: nested(vm.name) }),
    vmsPageRead,
    {
      action: { name: startVmAction, on: vm.uuid },
      onPage: signal => startVm(zstack.gui, vm.name, signal),
      byApi: async () => [[`/vm-instances/${vm.uuid}`, { startVmInstance: {} }]],
    },
  )
  await expectVm(zstack, vm, 'runs', { within: zstack.timeouts.shown, rows })
}

/**
 * Acts in the web UI. If the page was unreadable on the healthy cluster, uses the API and leaves the page unchecked.
 */
async function act(
  { api, cluster, story }: Zstack,
  title: string,
  page: string,
  work: {
    action?: StepEvent['action']
    onPage: (signal: AbortSignal) => Promise<unknown>
    /** The equivalent API requests, as paths and bodies. */
    byApi: (signal: AbortSignal) => Promise<[string, object][]>
  },
): Promise<void> {
  await story.expect(title, {
    check: 'gui-as-documented',
    needs: [page],
    expected: 'an administrator can do it on the page',
    acts: true,
    action: work.action,
    look: async signal => {
      if (cluster.target.unwatched?.[page] === undefined) await work.onPage(signal)
      else
        await Promise.all(
          (await work.byApi(signal)).map(([path, body]) =>
            api.change('PUT', `${path}/actions`, body, longTimeouts, movingMs),
          ),
        )
      return { value: true, satisfied: true, observed: 'done' }
    },
  })
}
