// Sets up healing from nothing but a run's files, for the guardian and for `haywire heal`.
import { join } from 'node:path'
import type { Access } from '../../harness/access.ts'
import { faultKinds, systemOf, writerFor } from '../../harness/systems/index.ts'
import { healthOfNodes } from '../../harness/systems/shared/health.ts'
import type { RunHealing } from '../../harness/leases/heal.ts'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { HistoryWriter } from '../../harness/history/history.ts'
import { Journal, type Healer } from '../../harness/leases/journal.ts'
import { SharedLab } from '../fleet/shared-lab.ts'
import { configurationLeft } from '../scenario/configuration.ts'
import { clockOf, type RunContext } from '../../harness/run-context.ts'
import { masksOf } from '../targets/run-masks.ts'

/** The guardian's entry point. */
export const guardianProgram = join(import.meta.dirname, `guardian-process${codeEnding}`)

export function healingOf(context: RunContext, access: Access, by: Healer): RunHealing {
  const journal = new Journal(context.journalPath)
  const lab = SharedLab.of(context)
  return {
    journal,
    ...(lab && { ownership: lab }),
    history: new HistoryWriter(context.historyPath, clockOf(context), masksOf(context.target)),
    kinds: faultKinds,
    access,
    by,
    health: healthOfNodes(systemOf(context.target), access),
    configuration: signal => configurationLeft({ target: context.target, access, journal, by }, signal),
    writer: async () => writerFor(context.target, access),
  }
}
