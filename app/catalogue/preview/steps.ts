// Turns the events of a dry run into steps, each with its commands and its times.
import type { Fault, FaultPlan } from '../../../harness/fault.ts'
import type { InjectOptions } from '../../../harness/leases/lease.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { isPod, plannedWorkerOf, type Target } from '../../../harness/target/target.ts'
import { milliseconds, type Duration } from '../../../harness/time/duration.ts'
import { recoveryWatchTitle } from '../recovery-watch.ts'
import type { PlannedEvent } from '../schedule.ts'
import { plannedPower } from '../../../harness/access/power/index.ts'

export interface PreviewStep {
  does: Exclude<PlannedEvent['does'], 'command'>
  title: string
  /** It opens this numbered step of a test plan, and the following steps belong to that. */
  planStep?: { case: string; number: number }
  node?: string
  expected?: string
  requirements?: string[]
  byPerson?: true
  commands?: string[]
  proof?: string[]
  /** a step's own undo, or how a person undoes a fault, whose heal has the commands that Haywire runs */
  undo?: string
  withinMs?: number
  forMs?: number
  /** of each command */
  timeoutMs?: number
  /** when a fault is undone at the latest */
  deadlineMs?: number
  /** a hold waits for service, and counts from the failover */
  until?: 'failover'
}

type DeadlineOf = (fault: Fault, options: InjectOptions) => Duration

export function stepsOf(events: PlannedEvent[], target: Target, deadlineOf: DeadlineOf): PreviewStep[] {
  const steps: PreviewStep[] = []
  for (const event of events) {
    const last = steps.at(-1)
    if (event.does !== 'command') steps.push(stepOf(event, target, deadlineOf))
    else if (last) {
      last.commands = [...(last.commands ?? []), event.command]
      last.timeoutMs = msOf(event.timeout)
      if (event.proof !== undefined) last.proof = [event.proof]
      if (event.undo !== undefined) last.undo = event.undo
    }
  }
  return steps
}

function stepOf(
  event: Exclude<PlannedEvent, { does: 'command' }>,
  target: Target,
  deadlineOf: DeadlineOf,
): PreviewStep {
  const { does } = event
  switch (does) {
    case 'stage':
      return { does, title: event.stage }
    case 'step': {
      const { title, expected, planStep, byPerson } = event
      return { does, title, expected, planStep, byPerson, forMs: msOf(event.for) }
    }
    case 'measure':
      return { does, title: event.probe, node: event.node }
    case 'expect': {
      const { title, expected, rows: requirements, byPerson } = event
      return { does, title, expected, requirements, byPerson, withinMs: msOf(event.within), forMs: msOf(event.for) }
    }
    case 'fault':
      return { ...faultStepOf(event, target), undo: event.undo, deadlineMs: msOf(deadlineOf(event.fault, event)) }
    case 'heal':
      return faultStepOf(event, target)
    case 'hold':
      return { does, title: 'keep the fault', forMs: msOf(event.length), until: event.until }
    case 'watch':
      return { does, title: recoveryWatchTitle, forMs: event.ms }
  }
}

function faultStepOf({ does, fault }: Extract<PlannedEvent, { fault: Fault }>, target: Target): PreviewStep {
  const { parameters, node, title } = fault
  const kind = faultKinds[fault.kind]
  const by = kind?.by?.(parameters, node)
  const plan: Partial<FaultPlan> = kind?.plan?.(parameters, node, target) ?? (by ? { do: [by] } : {})
  const machine = isPod(target, node) ? plannedWorkerOf(target, node) : node
  const [commands, proof] = (does === 'fault' ? [plan.do, plan.proof] : [plan.undo, plan.undoProof]).map(actions =>
    actions?.map(action => (typeof action === 'string' ? action : plannedPower(target, machine, action.power))),
  )
  return { does, title, node, commands, proof, timeoutMs: kind?.timeoutMs?.(parameters) || undefined }
}

function msOf(duration: Duration | undefined): number | undefined {
  return duration && milliseconds(duration)
}
