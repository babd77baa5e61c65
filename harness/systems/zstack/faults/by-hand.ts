// What an administrator is about to change in the web UI is put back afterwards, whatever ends the run.
import { longTimeouts } from '../../../access/exchange.ts'
import type { Cluster } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { loggedIn, type ZstackApi } from '../api.ts'
import { nodeAt } from '../console.ts'
import { hostsIn } from '../hosts.ts'
import { haSwitchPath, readHaSwitch } from '../platform.ts'
import type { ZstackTarget } from '../target.ts'
import { putBack, runningOn, type VmStates } from './vms-before.ts'

/** As it was before: of this cluster's own nodes, since a platform may have many hosts more. */
interface ByHand {
  haSwitch?: string
  /** by uuid, the state of each host */
  hosts?: Record<string, string>
  /** what ran on them */
  vms?: VmStates
}

/** Saves the state that a scenario is about to change in the web UI. Healing restores it. */
export function byHand({ nodes }: Pick<Cluster, 'nodes'>): Fault<ByHand> {
  const node = nodes[0]?.name ?? ''
  return {
    kind: 'by-hand',
    node,
    parameters: {},
    title: message(
      'fault.note-states-of-hosts-and-their',
      'note the states of the hosts and their VMs, and the HA switch',
    ),
  }
}

export const byHandKind: FaultKind<ByHand> = {
  name: 'by-hand',
  what: 'An administrator works in the web UI.',
  details:
    'The states of the hosts and their VMs and the global HA switch are noted, and put back in the end. By itself it changes nothing.',
  effect: () => 'unharmed',
  needs: [],
  prepare: (_parameters, _node, context) =>
    loggedIn(context, async api => {
      const before = await inspect(api, context)
      return { ...before, vms: await runningOn(Object.keys(before.hosts), api, context.signal) }
    }),
  inject: async () => undefined,
  prove: async ({ haSwitch, hosts = {}, vms = {} }) => ({
    proven: true,
    evidence: `the HA switch is ${haSwitch}, the hosts are ${Object.values(hosts).join(', ')}, and ${Object.values(vms).filter(state => state === 'Running').length} VMs run there`,
  }),

  heal: (before, _node, context) =>
    loggedIn(context, async api => {
      await eventually(
        'hosts, VMs and HA switch are as before',
        async () => {
          const changes = changesTo(before, await inspect(api, context))
          const failed: string[] = []
          for (const [path, body] of changes) {
            const outcome = await api.change('PUT', `${path}/actions`, body, longTimeouts)
            if (outcome.state !== 'done') failed.push(`${path}: ${outcome.why}`)
          }
          // VMs need a host.
          const stopped = changes.length === 0 ? await putBack(before.vms ?? {}, api, context.signal) : undefined
          return {
            value: undefined,
            satisfied: changes.length === 0 && stopped === undefined,
            observed:
              stopped ??
              `${changes.length} were not${failed.length > 0 ? `, and could not be changed: ${failed.join('; ')}` : ''}`,
          }
        },
        // A platform that has just been started, with the whole cluster perhaps, answers some minutes later.
        { within: `${bootLimitMs(context.access.target)}ms`, every: '500ms', signal: context.signal },
      )
    }),

  proveHealed: (before, _node, context) =>
    loggedIn(context, api =>
      proofOf(
        eventually(
          'hosts and HA switch are as before',
          async () => {
            const left = changesTo(before, await inspect(api, context)).map(([path]) => path)
            return { value: left, satisfied: left.length === 0, observed: left.join(', ') || 'all are as before' }
          },
          { within: '5s', signal: context.signal },
        ),
      ),
    ),

  undo: ({ haSwitch = 'what it was', hosts = {} }, node) =>
    `in the web UI (cluster of ${node}): 云主机高可用全局开关 to ${haSwitch}, hosts to ${Object.values(hosts).join(', ') || 'what they were'}, and start the VMs that ran`,
}

const events: Record<string, string> = { Enabled: 'enable', Disabled: 'disable', Maintenance: 'maintain' }

/** What has to be asked for so that all is as before: path and body. */
function changesTo(before: ByHand, now: ByHand): [string, object][] {
  const hosts = Object.entries(before.hosts ?? {}).flatMap(([uuid, state]): [string, object][] => {
    const stateEvent = events[state]
    return stateEvent === undefined || now.hosts?.[uuid] === state
      ? []
      : [[`/hosts/${uuid}`, { changeHostState: { stateEvent } }]]
  })
  if (before.haSwitch === undefined || now.haSwitch === before.haSwitch) return hosts
  return [...hosts, [haSwitchPath, { updateGlobalConfig: { value: before.haSwitch } }]]
}

async function inspect(
  api: ZstackApi,
  { access, signal }: FaultContext,
): Promise<Required<Pick<ByHand, 'haSwitch' | 'hosts'>>> {
  const hosts = await hostsIn(api, signal)
  const ours = hosts.filter(({ managementIp }) => nodeAt(access.target as ZstackTarget, managementIp) !== undefined)
  return {
    haSwitch: await readHaSwitch(api, signal),
    hosts: Object.fromEntries(ours.map(({ uuid, state }) => [uuid, state])),
  }
}
