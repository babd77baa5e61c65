// Tracks which nodes a scenario has taken away, so that the survivors can be read before it brings them back.
import { isLoss } from '../../harness/checks/analysis/losses.ts'
import type { Fault } from '../../harness/fault.ts'
import type { InjectOptions, Lease, Leases } from '../../harness/leases/lease.ts'
import { faultKinds } from '../../harness/systems/index.ts'

export class Losses {
  /**
   * Awaited once for each set of lost nodes, when the scenario itself heals a fault. A scenario that fails or is
   * interrupted heals without it.
   */
  beforeHeal: ((lost: string[]) => Promise<void>) | undefined
  readonly #leases: Pick<Leases, 'inject'>
  readonly #open = new Set<Lease>()
  #observing: Promise<void> | undefined

  constructor(leases: Pick<Leases, 'inject'>) {
    this.#leases = leases
  }

  /** Returns a lease whose `heal()` first waits for `beforeHeal`. */
  async inject(fault: Fault, options?: InjectOptions): Promise<Lease> {
    const lease = await this.#leases.inject(fault, options)
    const { kind, parameters } = lease.fault
    if (isLoss(faultKinds[kind]?.effect(parameters))) {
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
        this.#open.delete(lease)
        return lease.heal()
      },
      [Symbol.asyncDispose]: () => {
        this.#open.delete(lease)
        return lease[Symbol.asyncDispose]()
      },
    }
  }
}
