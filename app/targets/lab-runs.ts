// Handles a lab's unfinished runs when it is removed: a live run prevents that, and a dead run's journal is closed.
import { existsSync } from 'node:fs'
import { hostKeyOf } from '../../containers/twin-lab.ts'
import { isAlive } from '../../harness/host/process-identity.ts'
import { registeredRuns, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { endOwners, endProcesses } from '../../harness/leases/heal.ts'
import { Journal, openLeases } from '../../harness/leases/journal.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { forgetRun, healingFilesOf } from './redaction.ts'
import { labDir } from './twins.ts'

/**
 * The unfinished runs on that lab. Call this before removing the lab. Runs are matched by the lab's SSH host key,
 * because a real cluster may have the same name, and a target file may give the lab another name.
 */
export function runsOnLab(lab: string): RegisteredRun[] {
  const key = hostKeyOf(labDir(lab))
  // Containers have no host key either.
  if (key === undefined) return []
  return registeredRuns().filter(run => {
    const { contextPath } = healingFilesOf(run)
    return existsSync(contextPath) && readRunContext(contextPath).target.nodes.every(({ ssh }) => ssh?.hostKey === key)
  })
}

/** Throws ExitError 3 if one of the runs is still running or healing. */
export function requireEnded(runs: RegisteredRun[], lab: string): void {
  for (const run of runs) {
    const pid = liveProcessOf(run)
    if (pid !== undefined)
      throw new ExitError(
        exitCodes.unfit,
        `the lab ${lab} is in use by the run ${run.run} (process ${pid}). ` +
          `Wait for it, or stop it with \`haywire stop\`.`,
      )
  }
}

/** Call once the lab is gone: its faults went with it, and its addresses may soon belong to another lab. */
export async function closeJournals(runs: RegisteredRun[], say: (line: string) => void): Promise<void> {
  for (const run of runs.filter(run => liveProcessOf(run) === undefined)) {
    const { contextPath, journalPath } = healingFilesOf(run)
    const journal = new Journal(journalPath)
    await endOwners(journal)
    const access = accessTo(readRunContext(contextPath).target)
    const { left } = await endProcesses({ journal, access, by: 'heal' }, { only: ({ node }) => node === undefined })
    for (const text of left) say(`${run.run}: ${text}`)
    for (const { id } of openLeases(journal.read()))
      journal.append({ type: 'lease', id, phase: 'proven-healed', by: 'heal', detail: 'its lab was removed' })
    forgetRun(run)
    say(`${run.run}: its journal is closed; its faults are gone with the lab`)
  }
}

function liveProcessOf({ harness, guardian }: RegisteredRun): number | undefined {
  return [harness, ...(guardian ? [guardian] : [])].find(isAlive)?.pid
}
