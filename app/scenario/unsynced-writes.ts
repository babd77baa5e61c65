// Prepares a cluster with data disks for a power loss, which drops only what is written from here on.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../../harness/access.ts'
import { syncDisks } from '../../harness/faults/disk/data-disks.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { dataDirectoriesOf } from '../../harness/target/target.ts'
import { asksFor } from '../catalogue/capabilities.ts'

/** Enough for several writes at the usual rates, and far less than the 30 s after which Linux writes back by itself. */
const writingMs = 3000

export class UnsyncedWrites {
  #gatheredAt = -Infinity

  /** Syncs the disks. A real cluster was installed long before it loses power, so its setup must not be lost. */
  async begin(scenario: Scenario, access: Access): Promise<void> {
    if (dataDirectoriesOf(access.target).length === 0) return
    await syncDisks(access)
    const writes = access.target.workload !== undefined && asksFor(scenario, 'workload')
    if (writes && asksFor(scenario, 'power')) this.#gatheredAt = performance.now() + writingMs
  }

  /** Resolves once the clients have had time to write since then. */
  async gathered(signal: AbortSignal): Promise<void> {
    const leftMs = this.#gatheredAt - performance.now()
    if (leftMs > 0) await pause(leftMs, undefined, { signal })
  }
}
