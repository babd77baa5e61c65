// Assertions about business VMs: their state on the platform, and their processes on the hosts.
import { AccessError, type Access } from '../../../access.ts'
import { listed, message, nested } from '../../../message.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Zstack } from './expectations.ts'
import type { Host } from '../access/hosts.ts'
import { platformOf, type BusinessVm, type PlatformWord } from '../access/platform.ts'

export const byLevel = 'business-vms-by-their-level'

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

/** Formats a VM's uuid with dashes, as it appears in QEMU's arguments. */
export function withDashes(uuid: string): string {
  return uuid.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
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
