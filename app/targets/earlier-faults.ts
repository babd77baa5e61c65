// Keeps a run off a real cluster that may still have an earlier run's fault: a second one could take it down.
import { existsSync } from 'node:fs'
import { registeredRuns, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { Journal, openLeases } from '../../harness/leases/journal.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { withoutSecrets } from '../../harness/text/secrets-in-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { placesOf } from './places.ts'
import { healingFilesOf } from './redaction.ts'

/**
 * Throws ExitError 3 for a run on a target of that name, or with a node in one of these places. The journal is the only
 * trace of a fault on an appliance, or of one done by hand.
 */
export async function requireNoEarlierFaults(cluster: {
  name: string
  places: string[]
  isShared?: boolean
  /** its name proves nothing, because its nodes may be new */
  mayBeNew?: boolean
}): Promise<void> {
  for (const [name, runs] of Map.groupBy(registeredRuns(), ({ target }) => target)) {
    // Taking a shared lab has healed it.
    if (name === cluster.name && cluster.isShared) continue
    const left: string[] = []
    for (const entry of runs) {
      const open = openLeases(new Journal(healingFilesOf(entry).journalPath).read())
      if (open.length > 0 && ((name === cluster.name && !cluster.mayBeNew) || (await wasAt(entry, cluster.places))))
        left.push(...open.map(({ fault }) => `- ${withoutSecrets(fault.title)} (${entry.run})\n`))
    }
    if (left.length > 0)
      throw new ExitError(
        exitCodes.unfit,
        `an earlier run on ${name} is not healed:\n${left.join('')}Run \`haywire heal ${name}\` first.`,
      )
  }
}

async function wasAt(entry: RegisteredRun, places: string[]): Promise<boolean> {
  const { contextPath } = healingFilesOf(entry)
  if (!existsSync(contextPath)) return false
  return (await placesOf(readRunContext(contextPath).target)).some(place => places.includes(place))
}
