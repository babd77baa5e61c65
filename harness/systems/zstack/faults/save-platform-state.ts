// Saves the state that a scenario changes in the web UI, so that it is restored however the run ends.
import { longTimeouts } from '../../../access/http/exchange.ts'
import type { Cluster } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { loggedIn, type ZstackApi } from '../access/api.ts'
import { nodeAt } from '../access/console.ts'
import { hostsIn } from '../access/hosts.ts'
import { haSwitchPath, readHaSwitch } from '../access/platform.ts'
import type { ZstackTarget } from '../target.ts'
import { putBack, runningOn, type VmStates } from './vms-before.ts'
import { storedId } from '../../../history/stored-ids.ts'

/** The saved state. It covers only this cluster's nodes, because the platform may manage many more hosts. */
interface SavePlatformState {
  haSwitch?: string
  /** Each host's state, by uuid. */
  hosts?: Record<string, string>
  /** The VMs that ran on these hosts. */
  vms?: VmStates
}

/** Saves the state that a scenario is about to change in the web UI. Healing restores it. */
export function savePlatformState({ nodes }: Pick<Cluster, 'nodes'>): Fault<SavePlatformState> {
  const node = nodes[0]?.name ?? ''
  return {
    kind: storedId('fault', 'save-platform-state'),
    node,
    parameters: {},
    title: message('fault.note-states-of-hosts-and-their', 'save the states of the hosts, their VMs and the HA switch'),
  }
}

export const savePlatformStateKind: FaultKind<SavePlatformState> = {
  name: storedId('fault', 'save-platform-state'),
  what: "Saves the platform's state before manual changes in the web UI.",
  details: 'Changes nothing by itself. Healing restores the states of the hosts, their VMs and the global HA switch.',
  effect: () => 'unharmed',
  mechanism: 'vm-shutdown',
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
        'the hosts, the VMs and the HA switch are restored',
        async () => {
          const changes = changesTo(before, await inspect(api, context))
          const failed: string[] = []
          for (const [path, body] of changes) {
            const outcome = await api.change('PUT', `${path}/actions`, body, longTimeouts)
            if (outcome.state !== 'done') failed.push(`${path}: ${outcome.why}`)
          }
          // Restore the hosts first, because VMs need an enabled host.
          const stopped = changes.length === 0 ? await putBack(before.vms ?? {}, api, context.signal) : undefined
          return {
            value: undefined,
            satisfied: changes.length === 0 && stopped === undefined,
            observed:
              stopped ??
              `${changes.length} still differed${failed.length > 0 ? `, and could not be changed: ${failed.join('; ')}` : ''}`,
          }
        },
        // After a restart, possibly of the whole cluster, the platform takes several minutes to respond.
        { within: `${bootLimitMs(context.access.target)}ms`, every: '500ms', signal: context.signal },
      )
    }),

  proveHealed: (before, _node, context) =>
    loggedIn(context, api =>
      proofOf(
        eventually(
          'the hosts and the HA switch are restored',
          async () => {
            const left = changesTo(before, await inspect(api, context)).map(([path]) => path)
            return { value: left, satisfied: left.length === 0, observed: left.join(', ') || 'all are restored' }
          },
          { within: '5s', signal: context.signal },
        ),
      ),
    ),

  plan: () => ({
    do: ['by the API: read the HA switch, and the states of hosts and VMs'],
    proof: ['the API answers'],
    undo: ['by the API: restore those that have changed'],
  }),

  undo: ({ haSwitch = 'its previous value', hosts = {} }, node) =>
    `in the web UI (cluster of ${node}): set 云主机高可用全局开关 to ${haSwitch}, set the hosts to ${Object.values(hosts).join(', ') || 'their previous states'}, and start the VMs that were running`,
}

const events: Record<string, string> = { Enabled: 'enable', Disabled: 'disable', Maintenance: 'maintain' }

/** The API requests that restore the saved state, as paths and bodies. */
function changesTo(before: SavePlatformState, now: SavePlatformState): [string, object][] {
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
): Promise<Required<Pick<SavePlatformState, 'haSwitch' | 'hosts'>>> {
  const hosts = await hostsIn(api, signal)
  const ours = hosts.filter(({ managementIp }) => nodeAt(access.target as ZstackTarget, managementIp) !== undefined)
  return {
    haSwitch: await readHaSwitch(api, signal),
    hosts: Object.fromEntries(ours.map(({ uuid, state }) => [uuid, state])),
  }
}
