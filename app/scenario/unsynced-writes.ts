// Prepares a cluster with data disks for a power loss, which drops only what is written from here on.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../../harness/access.ts'
import { syncDisks } from '../../harness/faults/disk/data-disks.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { dataDirectoriesOf } from '../../harness/target/target.ts'
import { asksFor } from '../catalogue/capabilities.ts'

/** Enough for several writes at the usual rates, and far less than the 30 s after which Linux writes back by itself. */
const writingMs = 3000

/**
 * Syncs the disks, then lets the clients write. A real cluster was installed long before it loses power, so its setup
 * must not be lost.
 */
export async function gatherUnsyncedWrites(scenario: Scenario, access: Access, signal: AbortSignal): Promise<void> {
  if (dataDirectoriesOf(access.target).length === 0) return
  await syncDisks(access)
  const writes = access.target.workload !== undefined && asksFor(scenario, 'workload')
  if (writes && asksFor(scenario, 'power')) await pause(writingMs, undefined, { signal })
}
