// How a user's check reads the faults, and what its scenario recorded, from the history.
import type { ScenarioView } from '../check.ts'
import { ended, faultsOf } from './analysis/faults.ts'
import { probeOf } from '../scenario/observe.ts'

/** One value that a scenario recorded with `t.observe()`. */
export interface Observation<Value = string> {
  /** in ms since the start of the run; pass it to `fail()` to mark the moment on the timeline */
  t: number
  node: string
  value: Value
  /** whether a proven fault was in effect on any node */
  duringFault: boolean
}

/** A fault that was proven. Times are in ms since the start of the run. */
export interface InjectedFault {
  name: string
  node: string
  /** when it was proven */
  from: number
  /** when it was undone; Infinity if it never was */
  to: number
}

/**
 * Everything that the scenario recorded under that name, oldest first. Throws if there is nothing or if an attempt
 * failed, which makes the verdict unknown: a check must not pass without evidence.
 */
export function observations<Value = string>(
  history: ScenarioView,
  name: string,
): [Observation<Value>, ...Observation<Value>[]] {
  const faults = injectedFaults(history)
  const samples = history.events.filter(event => event.type === 'sample').filter(({ probe }) => probe === probeOf(name))
  const failed = samples.find(({ error }) => error !== undefined)
  if (failed) throw new Error(`an observation "${name}" failed on ${failed.node}: ${failed.error}`)
  const [first, ...more] = samples.map(({ t, node = '', value }) => ({
    t,
    node,
    value: value as Value,
    duringFault: faults.some(({ from, to }) => from <= t && t < to),
  }))
  if (!first) throw new Error(`the scenario recorded no observation "${name}"`)
  return [first, ...more]
}

/** The faults of the scenario that were proven, in the order in which they were injected. */
export function injectedFaults(history: ScenarioView): InjectedFault[] {
  return faultsOf(history).flatMap(fault => {
    const from = fault.phases.proven
    return from === undefined ? [] : [{ name: fault.fault, node: fault.node, from, to: ended(fault) }]
  })
}
