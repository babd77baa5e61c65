// Makes a `scenario()` refuse wrong arguments and missing `await`s, since no type check runs first.
import { ClusterNode, type Cluster } from '../../harness/cluster.ts'
import type { Fault } from '../../harness/fault.ts'
import type { Lease } from '../../harness/leases/lease.ts'
import type { ScenarioDefinition } from '../../harness/scenario/define.ts'
import type { ScenarioContext } from '../../harness/scenario/context.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { withAutomaticStages } from './automatic-stages.ts'
import { overriding } from './overriding.ts'

/**
 * The same scenario, which throws at a call that would be misread. The dry run finds most such calls; the real run
 * finds those that the dry run does not reach.
 */
export function withStrictCalls(definition: ScenarioDefinition): ScenarioDefinition {
  return {
    options: definition.options,
    async body(t) {
      const calls = new Calls()
      await definition.body(strict(withAutomaticStages(t), calls))
      calls.requireAwaited()
    },
  }
}

function strict(t: ScenarioContext, calls: Calls): ScenarioContext {
  const strictLease = <Held extends Pick<Lease, 'hold'>>(lease: Held): Held =>
    overriding<Pick<Lease, 'hold'>>(lease, {
      hold(length, signal, options) {
        milliseconds(length)
        if (options !== undefined && options.until !== 'failover')
          throw new TypeError("The only option of hold() is { until: 'failover' }.")
        return calls.track('hold()', lease.hold(length, signal, options))
      },
    }) as Held
  const injections: Pick<Cluster, 'inject' | 'injectAll'> = {
    inject: (fault, options) =>
      calls.track('t.cluster.inject()', t.cluster.inject(validFault(fault), options).then(strictLease)),
    injectAll: faults =>
      calls.track('t.cluster.injectAll()', t.cluster.injectAll(faults.map(validFault)).then(strictLease)),
  }
  return {
    ...t,
    cluster: overriding<Cluster>(t.cluster, injections),
    observe: (name, node, source) => calls.track('t.observe()', t.observe(name, node, source)),
    run: (source, options) => calls.track('t.run()', t.run(source, options)),
    check: (check, options) => calls.track('t.check()', t.check(check, options)),
    read: (source, options) => calls.track('t.read()', t.read(source, options)),
    compare: (value, options) => calls.track('t.compare()', t.compare(value, options)),
    expectServed(by, ...more: unknown[]) {
      if (!Array.isArray(by) || by.length === 0 || !by.every(node => node instanceof ClusterNode))
        throw new TypeError(
          't.expectServed() takes a list of one or more nodes, such as [primary] or othersThan(primary, t.cluster).',
        )
      if (more.length > 0)
        throw new TypeError(
          "t.expectServed() takes no second argument. Its timeout comes from the target's `limits.outage`.",
        )
      return t.expectServed(by)
    },
  }
}

function validFault(fault: Fault): Fault {
  if (typeof fault === 'function')
    throw new TypeError('inject() was given a function. Call it with a node, as in inject(powerOff(primary)).')
  if (typeof fault?.kind !== 'string') throw new TypeError('inject() takes a fault, as in inject(powerOff(primary)).')
  return fault
}

/** Remembers the calls whose promises nobody has awaited. */
class Calls {
  readonly #unawaited = new Map<Promise<unknown>, string>()

  track<T>(call: string, promise: Promise<T>): Promise<T> {
    this.#unawaited.set(promise, call)
    // If nobody awaits it, its rejection would end the whole run.
    promise.catch(() => undefined)
    return new Proxy(promise, {
      get: (_, key) => {
        // `await using` disposes of a value, but does not wait for it.
        if (key === Symbol.asyncDispose)
          throw new TypeError(`${call} needs its own \`await\`: await using fault = await ${call}`)
        if (key === 'then') this.#unawaited.delete(promise)
        const member: unknown = Reflect.get(promise, key)
        if (key === 'catch' || key === 'finally')
          return (handler: () => never) => {
            this.#unawaited.delete(promise)
            return this.track(call, promise[key](handler))
          }
        return typeof member === 'function' ? member.bind(promise) : member
      },
    })
  }

  requireAwaited(): void {
    const [call] = this.#unawaited.values()
    if (call) throw new Error(`the scenario does not wait for ${call}. Put \`await\` before the call.`)
  }
}
