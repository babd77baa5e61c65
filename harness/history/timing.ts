// Says the limit and the measured time of a step whose time counts from a fault or a heal.
import { message } from '../message.ts'
import { sayMs } from '../time/duration.ts'
import type { StepEvent } from './history.ts'

type Timing = NonNullable<StepEvent['timing']>

export function sayTimeLimit({ limitMs, since, step }: Timing): string {
  const values = { limit: sayMs(limitMs), step }
  return since === 'fault'
    ? message('case.within-of-fault', 'Within {limit} of the fault in step {step}', values)
    : message('case.within-of-heal', 'Within {limit} of the heal in step {step}', values)
}

export function sayMeasured({ limitMs, heldAfterMs, unmetAfterMs }: Omit<Timing, 'since' | 'step'>): string {
  const limit = sayMs(limitMs)
  if (heldAfterMs !== undefined)
    return message('case.measured', 'Measured: {time}, limit {limit}', { time: sayMs(heldAfterMs), limit })
  return unmetAfterMs === undefined
    ? message('case.not-measured', 'Not measured, limit {limit}', { limit })
    : message('case.still-unmet', 'Still not met after {time}, limit {limit}', { time: sayMs(unmetAfterMs), limit })
}
