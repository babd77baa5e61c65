// Tracks a scenario's faults and the nodes that they take away, so that the cluster can be read before each heal.
import { isLoss } from '../../harness/checks/analysis/losses.ts'
import { effectOf, type Fault } from '../../harness/fault.ts'
import type { InjectOptions, Lease, Leases } from '../../harness/leases/lease.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'

export class Losses {
  /**
   * Awaited once for each set of lost nodes, when the scenario itself heals a fault. A scenario that fails or is
   * interrupted heals without it.
   */
  beforeHeal: ((lost: string[]) => Promise<void>) | undefined
  /** Likewise, but once for each set of active faults of any kind, after `beforeHeal`. They must not reject. */
  readonly beforeAnyHeal: (() => Promise<void>)[] = []
  readonly #leases: Pick<Leases, 'inject'>
  readonly #target: Pick<Target, 'devices'>
  readonly #open = new Set<Lease>()
  #observing: Promise<void> | undefined
  #observingAny: Promise<unknown> | undefined

  constructor(leases: Pick<Leases, 'inject'>, target: Pick<Target, 'devices'> = {}) {
    this.#target = target
    this.#leases = leases
  }

  /** Returns a lease whose `heal()` first waits for `beforeHeal` and `beforeAnyHeal`. */
  async inject(fault: Fault, options?: InjectOptions): Promise<Lease> {
    const lease = await this.#leases.inject(fault, options)
    let isActive = true
    this.#observingAny = undefined
    // Its node could return in the middle of a reading.
    if (faultKinds[fault.kind]?.untilOver) return lease
    if (isLoss(effectOf(lease.fault, faultKinds, this.#target))) {
      this.#open.add(lease)
      this.#observing = undefined
    }
    return {
      id: lease.id,
      fault: lease.fault,
      said: lease.said,
      get saidAtHeal() {
        return lease.saidAtHeal
      },
      hold: (length, signal) => lease.hold(length, signal),
      heal: async () => {
        // All parts of a partition wait, not only the one on the lost node.
        const lost = Array.from(this.#open, open => open.fault.node)
        if (this.beforeHeal && lost.length > 0) await (this.#observing ??= this.beforeHeal(lost))
        if (isActive) await (this.#observingAny ??= Promise.all(this.beforeAnyHeal.map(observe => observe())))
        isActive = false
        this.#open.delete(lease)
        await lease.heal()
        this.#observingAny = undefined
      },
      [Symbol.asyncDispose]: () => {
        this.#open.delete(lease)
        return lease[Symbol.asyncDispose]()
      },
    }
  }
}
