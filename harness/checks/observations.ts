// What a scenario records for a user's check, and how that check reads it and the faults from the history.
import type { ScenarioView } from '../check.ts'
import { ended, faultsOf } from './analysis/faults.ts'
import { nameOf, type Cluster, type NodeLike } from '../cluster.ts'
import type { Story } from '../steps/story.ts'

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

/** A shell command, which runs as root on the node and must exit 0, or a function that returns a JSON value. */
export type ObservationSource = string | (() => unknown)

/** Records what a command prints, without surrounding white space, or what a function returns. */
export function observe(
  { cluster, story }: { cluster: Cluster; story: Story },
  name: string,
  node: NodeLike,
  source: ObservationSource,
): Promise<void> {
  if (typeof source !== 'string' && typeof source !== 'function')
    throw new TypeError(`observe "${name}": pass a name, a node, and a shell command or a function`)
  const on = cluster.node(nameOf(node)).name
  return story.measure(probeOf(name), on, async () => {
    if (typeof source === 'function') {
      const value: unknown = await source()
      if (JSON.stringify(value) === undefined) throw new Error(`observe "${name}": the function returned no JSON value`)
      return value
    }
    const options = { signal: story.signal, timeoutMs: commandTimeoutMs }
    const { code, stdout, stderr } = await cluster.access.root(on).run(source, options)
    if (code !== 0) throw new Error(`observe "${name}": \`${source}\` exited ${code} on ${on}. ${stderr}`.trim())
    return stdout.trim()
  })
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

const commandTimeoutMs = 30_000

/** The prefix keeps a user's values away from the built-in checks, which read samples by their probe. */
function probeOf(name: string): string {
  return `observation "${name}"`
}
