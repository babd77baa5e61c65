// Stops a service gracefully, as an administrator would. Unlike after a crash, systemd does not restart it.
import { quote } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { isClusterResource, readUnits, showUnits, stopsAlong, unitsIn } from '../../host/systemd-units.ts'
import { message } from '../../message.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, proofIfOffOrArmed } from '../armed-undo.ts'
import { asRoot, proofOf, serviceMs, serviceWithin, unlessOff } from '../on-node.ts'
import { processesOf } from './processes.ts'
import { noteTimedOutUnits } from './timed-out-units.ts'
import { rootRuns, armedRuns } from '../planned.ts'

interface StopService {
  unit: string
  /** The scenario tests whether the product starts the service by itself. */
  untilStarted?: true
  /** found on the node before: the active units that stop with it, which the node's own undo must know */
  dependents?: string[]
}

interface UnitState {
  id: string
  state: string
  controlGroup: string
  /** false also for a resource that the cluster manager may have moved meanwhile */
  canStart: boolean
  /** the units to which systemd passes a stop on */
  stops: string[]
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
  mechanism: 'service-stop',
  stops: ({ unit }) => [unit],
  dependents: ({ dependents = [] }) => dependents,
  needs: ['root-shell'],
  step: faultStep({
    parameters: { service: takes.text },
    make: (node, { service }) => stopService(node, service),
  }),
  returnsBy: 'restart',

  async prepare({ unit, ...options }, node, context) {
    const named = await inspect(unit, node, context)
    if (named.state !== 'active') throw new Error(`${unit} on ${node} is ${named.state}, so it cannot be stopped`)
    const others = await stoppedWith(named, node, context)
    // Throws if Haywire's connection to the node depends on one of the units.
    for (const { id, controlGroup } of [named, ...others.filter(other => other.controlGroup !== '')])
      await processesOf({ names: [id], unit: { id, controlGroup, enabled: true } }, node, context)
    const dependents = others.filter(({ canStart }) => canStart).map(({ id }) => id)
    return { unit: named.id, ...options, ...(dependents.length > 0 && { dependents }) }
  },

  async inject(parameters, node, context) {
    const { unit } = parameters
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: start(unitsOf(parameters)), afterMs: deadlineMs }), context)
    context.armed(`the node starts ${unit} automatically after ${deadlineMs} ms`)
    await asRoot(node, `${onlyIfArmed(lease)}\n${stop(unit)}`, context)
  },

  async prove({ unit }, node, context) {
    const startedMs = performance.now()
    const proof = await untilItIs(['inactive', 'failed'], unit, node, context)
    await noteTimedOutUnits({ node, services: [unit], waitedMs: performance.now() - startedMs }, context)
    return proof
  },

  async inForce({ unit, untilStarted }, node, context) {
    const { state } = await inspect(unit, node, context)
    if (untilStarted) return { proven: true, evidence: `${unit} is ${state}: the product may start it` }
    return ['inactive', 'failed'].includes(state)
      ? { proven: true, evidence: `${unit} is ${state}` }
      : { proven: false, why: `something else started ${unit}: it is ${state}` }
  },

  async heal({ unit }, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `${start([unit])} || exit 1\n${disarm(context.lease)}`, {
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

  plan: (parameters, node) => ({
    do: armedRuns(node, stop(parameters.unit)),
    proof: [rootRuns(node, `systemctl show reports it as inactive within ${serviceWithin}`)],
    undo: [rootRuns(node, `${start([parameters.unit])}, and the units that stopped with it`)],
  }),

  undo: (parameters, node, lease) =>
    `as root on ${node}: systemctl start ${unitsOf(parameters).join(' ')}; ${disarmByHand(lease)}`,
}

/** The active units that stop if this one does, directly or through others. */
async function stoppedWith(first: UnitState, node: string, context: FaultContext): Promise<UnitState[]> {
  const names = new Set(first.stops)
  const found: UnitState[] = []
  for (const name of names) {
    const unit = await inspect(name, node, context)
    if (unit.id !== first.id && ['active', 'reloading'].includes(unit.state)) found.push(unit)
    for (const further of unit.stops) names.add(further)
  }
  return found
}

function unitsOf({ unit, dependents = [] }: StopService): string[] {
  return [unit, ...dependents]
}

function start(units: string[]): string {
  return `systemctl start ${units.map(quote).join(' ')}`
}

function untilItIs(states: string[], unit: string, node: string, context: FaultContext): Promise<Proof> {
  const observe = async (): Promise<PollResult<undefined>> => {
    const { state } = await inspect(unit, node, context)
    return { value: undefined, satisfied: states.includes(state), observed: `${unit} is ${state}` }
  }
  const expected = `${unit} is ${states[0]}`
  return proofOf(eventually(expected, observe, { within: serviceWithin, every: '50ms', signal: context.signal }))
}

async function inspect(unit: string, node: string, context: FaultContext): Promise<UnitState> {
  const [found = {}] = readUnits(await asRoot(node, showUnits([unit]), context))
  return {
    id: found.Id ?? '',
    state: found.ActiveState ?? '',
    controlGroup: found.ControlGroup ?? '',
    canStart: found.CanStart !== 'no' && !isClusterResource(found),
    stops: unitsIn(found, stopsAlong),
  }
}

function stop(unit: string): string {
  return `systemctl stop --no-block ${quote(unit)}`
}
