// Names what interrupted clients: a fault, its heal, or the recovery after that.
import type { ScenarioView } from '../../check.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { healedAt, isReturning } from './expected-outages.ts'
import { phaseAt } from './phases.ts'
import { hasFailed, type Stream } from './streams.ts'
import type { TimeWindow } from './windows.ts'

/**
 * - `none`: it began before any fault
 * - `fault`: it began while a fault was in force
 * - `heal`: it began at a heal that may move the service, or before the service was back from the fault
 * - `return`: it began when a node returned to a cluster that had failed over, and so had nothing to hand over
 * - `recovery`: it began later, after the stream had been served
 */
export type Cause = 'none' | 'fault' | 'heal' | 'return' | 'recovery'

/** `total` are the stream's interruptions in which no attempt succeeded. */
export function causeIn(
  view: ScenarioView,
  stream: Stream,
  { from, to, causedBy }: TimeWindow & { causedBy: number },
  total: TimeWindow[],
): Cause {
  const healed = healedAt(view, stream, causedBy)
  if (healed === -Infinity) return 'none'
  if (to <= healed || from < healed - settlesMs) return 'fault'
  const isAtHeal = (t: number): boolean => t < healed + settlesMs
  const wasServed = !total.some(one => spans(one, healed - settlesMs))
  // The endpoint of a node that has to boot comes back later, which the outage limit covers.
  if (wasServed && hadFailedOver(view, stream, healed) && !isReturning(view, stream, healed))
    return isAtHeal(from) ? 'return' : 'recovery'
  return isAtHeal(from) || total.some(one => isAtHeal(one.from) && spans(one, from, settlesMs)) ? 'heal' : 'recovery'
}

type Caused = TimeWindow & { stream: Stream; cause: Cause; causedBy: number }

/**
 * A service that only answers reads is not back from the fault, and may restart once before it can write again. So
 * this interruption of a shared endpoint belongs to the heal, although it began later.
 */
export function restartsToWrite(view: ScenarioView, one: Caused, all: Caused[], { attempts }: Stream): boolean {
  const { stream, cause, from, to } = one
  if (cause !== 'recovery' || stream.node !== undefined) return false
  const healed = healedAt(view, stream, one.causedBy)
  const isRepeated = all.some(
    other => other.stream === stream && other.cause === cause && healed <= other.from && other.from < from,
  )
  const wasTried = attempts.some(({ t, end }) => t < from && end > healed)
  const isStalled = attempts.every(
    write => hasFailed(write) || write.end < healed - settlesMs || write.end > Math.max(from, to - settlesMs),
  )
  return !isRepeated && wasTried && isStalled
}

function spans({ from, to }: TimeWindow, t: number, afterMs = 0): boolean {
  return from <= t && t < to + afterMs
}

/** Whether the faulted nodes were only absent, so that the failover was their fault's one outage. */
function hadFailedOver(view: ScenarioView, { node }: Stream, healed: number): boolean {
  const { name, episode } = phaseAt(view, healed - settlesMs)
  // A node that was only hurt may take a shared endpoint back, but not that of another node.
  const present = ['blips', 'restarted', 'upgraded', ...(node === undefined ? ['hurt'] : [])]
  const wasPresent = episode?.faults.some(({ effect }) => present.includes(effect))
  return (
    name === 'failed-over' && !wasPresent && episode?.faults.every(({ began }) => began < healed - settlesMs) === true
  )
}
