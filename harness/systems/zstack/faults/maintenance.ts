// Puts a host into maintenance mode, in which the platform runs no VMs on it and it can be powered off.
import { longTimeouts } from '../../../access/http/exchange.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { message } from '../../../message.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { loggedIn, movingMs, type ZstackApi } from '../access/api.ts'
import { hostAt, hostsIn, type Host, type HostInventory } from '../access/hosts.ts'
import type { ZstackTarget } from '../target.ts'
import { putBack, runningOn, type VmStates } from './vms-before.ts'

/** The host's uuid and the VMs that ran on it, saved before the change. */
type Maintenance = { uuid?: string; vms?: VmStates }

/** Puts a host into maintenance mode until the fault is healed. */
export function maintenance(node: NodeLike): Fault<Maintenance> {
  return {
    kind: 'maintenance',
    node: nameOf(node),
    parameters: {},
    title: message('fault.maintenance-mode', 'maintenance mode for {node}', { node: nameOf(node) }),
  }
}

export const maintenanceKind: FaultKind<Maintenance> = {
  name: 'maintenance',
  graceful: true,
  what: "Puts a host into maintenance mode through the platform's API.",
  details:
    'Healing enables the host and starts any VMs that maintenance mode stopped. The node itself and the management VM are not affected.',
  effect: () => 'unharmed',
  mechanism: 'vm-shutdown',
  needs: [],
  step: { handsOver: true, make: node => maintenance(node) },

  prepare: (_parameters, node, context) =>
    loggedIn(context, async api => {
      const { uuid, state } = await hostOn(node, api, context)
      if (state !== 'Enabled') throw new Error(`expected the host ${node} to be Enabled, but it is ${state}`)
      return { uuid, vms: await runningOn([uuid], api, context.signal) }
    }),

  inject: ({ uuid }, _node, context) => loggedIn(context, api => change(uuid, 'maintain', api)),

  prove: (_parameters, node, context) =>
    loggedIn(context, api =>
      proofOf(
        eventually(`${node} is in maintenance mode`, () => stateIs('Maintenance', node, api, context), {
          // The platform first migrates the business VMs to other hosts.
          within: `${bootLimitMs(context.access.target)}ms`,
          every: '200ms',
          signal: context.signal,
        }),
      ),
    ),

  async inForce(_parameters, node, context) {
    const { satisfied, observed } = await loggedIn(context, api => stateIs('Maintenance', node, api, context))
    return satisfied ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  heal: ({ uuid, vms = {} }, node, context) =>
    loggedIn(context, async api => {
      await eventually(
        `${node} is enabled, and its VMs run again`,
        async () => {
          const { satisfied, observed } = await stateIs('Enabled', node, api, context)
          if (!satisfied) await change(uuid, 'enable', api)
          const stopped = satisfied ? await putBack(vms, api, context.signal) : undefined
          return { value: undefined, satisfied: satisfied && stopped === undefined, observed: stopped ?? observed }
        },
        // After a restart, possibly of the whole cluster, the platform takes several minutes to respond.
        { within: `${bootLimitMs(context.access.target)}ms`, every: '500ms', signal: context.signal },
      )
    }),

  proveHealed: (_parameters, node, context) =>
    loggedIn(context, api =>
      proofOf(
        eventually(`${node} is enabled`, () => stateIs('Enabled', node, api, context), {
          within: '60s',
          every: '200ms',
          signal: context.signal,
        }),
      ),
    ),

  plan(_parameters, node) {
    const request = 'by the API: PUT /hosts/UUID/actions, with changeHostState'
    return {
      do: [`${request} maintain`],
      proof: [`the API shows ${node} in maintenance mode`],
      undo: [`${request} enable`],
    }
  },

  undo: (_parameters, node) => `enable the host of ${node} in the web UI (启用)`,
}

async function stateIs(
  wanted: Host['state'],
  node: string,
  api: ZstackApi,
  context: FaultContext,
): Promise<PollResult<undefined>> {
  const { state } = await hostOn(node, api, context)
  return { value: undefined, satisfied: state === wanted, observed: `the platform says that ${node} is ${state}` }
}

async function hostOn(node: string, api: ZstackApi, { access, signal }: FaultContext): Promise<HostInventory> {
  return hostAt(access.target as ZstackTarget, await hostsIn(api, signal), node)
}

async function change(uuid: string | undefined, stateEvent: string, api: ZstackApi): Promise<void> {
  const outcome = await api.change(
    'PUT',
    `/hosts/${uuid}/actions`,
    { changeHostState: { stateEvent } },
    longTimeouts,
    movingMs,
  )
  if (outcome.state !== 'done') throw new Error(`${stateEvent}: ${outcome.why}`)
}
