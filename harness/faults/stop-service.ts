// A service is stopped in good order by its administrator, and started again: unlike one that died, nobody starts it
// meanwhile.
import { quote } from '../access.ts'
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { eventually } from '../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, whetherArmed } from './armed-undo.ts'
import { asRoot, goneWithPower, proofOf, serviceMs, serviceWithin, unlessOff } from './on-node.ts'
import { processesOf } from './processes.ts'

interface StopService {
  unit: string
  /** A start by the product is what is tried. */
  untilStarted?: true
}

/** `consul`, `z.service`: a unit of systemd that is active. */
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
  what: 'A service on a node is stopped by its administrator (systemctl stop).',
  details: 'Nothing starts it again until it is healed (systemctl start). It may say goodbye to the other nodes.',
  effect: () => 'hurt',
  needs: ['root-shell'],

  async prepare({ unit, ...options }, node, context) {
    const { id, state, controlGroup } = await inspect(unit, node, context)
    if (state !== 'active') throw new Error(`${unit} on ${node} is ${state}, so it cannot be stopped`)
    // Throws where we reach the node by it.
    await processesOf({ names: [id], unit: { id, controlGroup, enabled: true } }, node, context)
    return { unit: id, ...options }
  },

  async inject({ unit }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: `systemctl start ${quote(unit)}`, afterMs: deadlineMs }), context)
    context.armed(`the node starts ${unit} by itself after ${deadlineMs} ms`)
    await asRoot(node, `${onlyIfArmed(lease)}\nsystemctl stop --no-block ${quote(unit)}`, context)
  },

  prove: ({ unit }, node, context) => untilItIs(['inactive', 'failed'], unit, node, context),

  async inForce({ unit, untilStarted }, node, context) {
    const { state } = await inspect(unit, node, context)
    if (untilStarted) return { proven: true, evidence: `${unit} is ${state}: the product may start it` }
    return ['inactive', 'failed'].includes(state)
      ? { proven: true, evidence: `${unit} is ${state}` }
      : { proven: false, why: `somebody else has started ${unit}: it is ${state}` }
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
    const armed = await unlessOff(node, context, () => asRoot(node, whetherArmed(context.lease), context))
    if (armed === 'off') return goneWithPower
    if (armed !== '') return { proven: false, why: `the undo on ${node} is still armed` }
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
