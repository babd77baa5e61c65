// Keeps a run off a real cluster that may still have an earlier run's fault: a second one could take it down.
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { Journal, openLeases } from '../../harness/leases/journal.ts'
import { withoutSecrets } from '../../harness/text/secrets-in-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { healingFilesOf } from './redaction.ts'

/** Throws ExitError 3. The journal is the only trace of a fault on an appliance, or of one done by hand. */
export function requireNoEarlierFaults(cluster: string): void {
  const left = registeredRuns()
    .filter(({ target }) => target === cluster)
    .flatMap(entry =>
      openLeases(new Journal(healingFilesOf(entry).journalPath).read()).map(
        ({ fault }) => `- ${withoutSecrets(fault.title)} (${entry.run})\n`,
      ),
    )
  if (left.length > 0)
    throw new ExitError(
      exitCodes.unfit,
      `an earlier run on ${cluster} is not healed:\n${left.join('')}Run \`haywire heal ${cluster}\` first.`,
    )
}
