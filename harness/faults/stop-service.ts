// Stops a service gracefully, as an administrator would. Unlike after a crash, systemd does not restart it.
import { quote } from '../access.ts'
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { eventually } from '../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, proofIfOffOrArmed } from './armed-undo.ts'
import { asRoot, proofOf, serviceMs, serviceWithin, unlessOff } from './on-node.ts'
import { processesOf } from './processes.ts'

interface StopService {
  unit: string
  /** The scenario tests whether the product starts the service by itself. */
  untilStarted?: true
}

/** Stops an active systemd unit gracefully, such as `consul` or `z.service`. Healing starts it again. */
export function stopService(
  node: NodeLike,
  unit: string,
  options: Pick<StopService, 'untilStarted'> = {},
): Fault<StopService> {
  return {
    kind: 'stop-service',
    node: nameOf(node),
    parameters: { unit, ...options },
    title: message('fault.stop-service', 'stop {service} on {node}', { service: unit, node: nameOf(node) }),
  }
}

export const stopServiceKind: FaultKind<StopService> = {
  name: 'stop-service',
  what: 'Stops a service on a node gracefully (systemctl stop).',
  details: 'It stays down until healing runs systemctl start. It may notify its peers as it stops.',
  effect: () => 'hurt',
  needs: ['root-shell'],

  async prepare({ unit, ...options }, node, context) {
    const { id, state, controlGroup } = await inspect(unit, node, context)
    if (state !== 'active') throw new Error(`${unit} on ${node} is ${state}, so it cannot be stopped`)
    // Throws if Haywire's connection to the node depends on the unit.
    await processesOf({ names: [id], unit: { id, controlGroup, enabled: true } }, node, context)
    return { unit: id, ...options }
  },

  async inject({ unit }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: `systemctl start ${quote(unit)}`, afterMs: deadlineMs }), context)
    context.armed(`the node starts ${unit} automatically after ${deadlineMs} ms`)
    await asRoot(node, `${onlyIfArmed(lease)}\nsystemctl stop --no-block ${quote(unit)}`, context)
  },

  prove: ({ unit }, node, context) => untilItIs(['inactive', 'failed'], unit, node, context),

  async inForce({ unit, untilStarted }, node, context) {
    const { state } = await inspect(unit, node, context)
    if (untilStarted) return { proven: true, evidence: `${unit} is ${state}: the product may start it` }
    return ['inactive', 'failed'].includes(state)
      ? { proven: true, evidence: `${unit} is ${state}` }
      : { proven: false, why: `something else started ${unit}: it is ${state}` }
  },

  async heal({ unit }, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `systemctl start ${quote(unit)} || exit 1\n${disarm(context.lease)}`, {
        ...context,
        lastsMs: serviceMs,
      }),
    )
  },

  async proveHealed({ unit }, node, context) {
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    return untilItIs(['active'], unit, node, context)
  },

  undo: ({ unit }, node, lease) => `as root on ${node}: systemctl start ${unit}; ${disarmByHand(lease)}`,
}

function untilItIs(states: string[], unit: string, node: string, context: FaultContext) {
  return proofOf(
    eventually(
      `${unit} is ${states[0]}`,
      async () => {
        const { state } = await inspect(unit, node, context)
        return { value: state, satisfied: states.includes(state), observed: `${unit} is ${state}` }
      },
      { within: serviceWithin, every: '50ms', signal: context.signal },
    ),
  )
}

async function inspect(
  unit: string,
  node: string,
  context: FaultContext,
): Promise<{ id: string; state: string; controlGroup: string }> {
  const shown = await asRoot(node, `systemctl show -p Id -p ActiveState -p ControlGroup -- ${quote(unit)}`, context)
  const property = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(shown)?.[1] ?? ''
  return { id: property('Id'), state: property('ActiveState'), controlGroup: property('ControlGroup') }
}
