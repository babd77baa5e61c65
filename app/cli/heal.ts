// `haywire heal`: undoes the faults that crashed runs left behind, and reports what it did.
import { messageOf } from '../../harness/text/error-text.ts'
import { existsSync, statSync } from 'node:fs'
import { dirname, sep } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Command } from 'commander'
import { removeAbandonedBrowserFolders } from '../../harness/access/browser/browser-folder.ts'
import { accessTo, faultKinds } from '../../harness/systems/index.ts'
import { openOwnEngine } from '../../harness/engine/open.ts'
import { wasKilled } from '../../harness/engine/private.ts'
import { endOwners, endProcesses, healRun, tasksForPerson, type HealReport } from '../../harness/leases/heal.ts'
import { Journal, noted, openLeases } from '../../harness/leases/journal.ts'
import { healingLimitMs } from '../../harness/leases/limits.ts'
import { isAlive, type ProcessIdentity } from '../../harness/host/process-identity.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { registeredRuns, registerRun, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { healingOf } from '../run/healing.ts'
import { holdLab } from '../run/hold-lab.ts'
import { readTargetFile, readTargetName } from '../targets/target-file.ts'
import { labDir } from '../targets/twins.ts'
import { readyForHealing } from '../targets/containers/heal-containers.ts'
import { forgetRun, healingFilesOf, redactRun } from '../targets/redaction.ts'
import { hideSecretsOf } from '../targets/console-secrets.ts'
import { removeAbandoned } from '../targets/abandoned.ts'
import { extraTimeOf } from '../../harness/fault.ts'
import { fleetUrl } from '../fleet/database.ts'
import { healWorkers, workerTasks } from '../targets/kubernetes/heal-workers.ts'

export function healCommand(): Command {
  return new Command('heal')
    .argument(
      '[target]',
      'heal only this target, by name or file (default: all); ' +
        "leftovers of Haywire's own container engine and browser are always cleaned up",
    )
    .option('--json', 'print the result as JSON')
    .action(async (target: string | undefined, { json }: { json?: boolean }) => {
      const say = json ? toStderr : toStdout
      const report = await healRuns(target, say)
      // Also heal what a run on another machine left. If the lab is in use, report the local results first.
      const refused =
        target !== undefined && isPath(target)
          ? await healShared(target, say).catch((error: unknown) => error)
          : undefined
      if (json) toStdout(JSON.stringify(report, null, 2))
      requireHealed(report)
      if (refused !== undefined) throw refused
    })
}

/** A folder may have the name of a cluster, as after `lab up ./NAME`. No name has a slash or a leading dot. */
function isPath(target: string): boolean {
  return existsSync(target) && (target.includes(sep) || target.startsWith('.') || !statSync(target).isDirectory())
}

/** Acquiring a lab heals it. */
async function healShared(path: string, say: (line: string) => void): Promise<void> {
  if (fleetUrl() === undefined) return
  const { signal } = new AbortController()
  await using _held = await holdLab(readTargetFile(path), { doing: 'heal', say, signal })
}

/** Throws ExitError 5 with a list of what could not be healed. */
export function requireHealed({ left }: HealReport): void {
  if (left.length > 0)
    throw new ExitError(
      exitCodes.unhealed,
      `healing is incomplete, ${left.length === 1 ? 'one thing is' : `${left.length} things are`} left:\n` +
        `${left.map(text => `- ${text}`).join('\n')}`,
    )
}

/** Heals every registered run whose processes are gone. */
export async function healRuns(target: string | undefined, say: (line: string) => void): Promise<HealReport> {
  const name = target !== undefined && isPath(target) ? readTargetName(target) : target
  const runs = (): RegisteredRun[] => registeredRuns().filter(run => name === undefined || run.target === name)
  // A CI server may start its cleanup step while the cancelled run still heals, and kill that run after the step.
  for (const entry of runs().filter(({ stopping, harness }) => stopping && isAlive(harness))) {
    say(`${entry.run} was interrupted: waiting for it (process ${entry.harness.pid}) to finish`)
    await waitForHealer(entry.harness, entry)
  }
  const reports: HealReport[] = []
  // If the private engine was killed, its twins can only be found and healed once it runs again. If it cannot start,
  // the other clusters are still healed.
  if (wasKilled())
    await openOwnEngine(say).catch((error: unknown) =>
      reports.push({
        healed: [],
        left: [`twins in the private container engine, which was killed and does not restart: ${messageOf(error)}`],
      }),
    )
  for (const run of runs()) reports.push(await healOne(run, say))
  reports.push(...(await removeAbandoned(name, say)))
  for (const folder of removeAbandonedBrowserFolders()) {
    reports.push({ healed: [`removed ${folder}, left by a killed browser`], left: [] })
    say(`removed ${folder}, left by a killed browser`)
  }
  if (reports.length === 0)
    say(`Nothing to heal: no run${name === undefined ? '' : ` on ${name}`} left anything behind.`)
  return { healed: reports.flatMap(({ healed }) => healed), left: reports.flatMap(({ left }) => left) }
}

/** The time limit for healing a run: its active faults, one at a time, and then its test data. */
export function healsWithinMs(run: RegisteredRun): number {
  const { contextPath, journalPath } = healingFilesOf(run)
  if (!existsSync(contextPath)) return 0
  const { target } = readRunContext(contextPath)
  const kinds = openLeases(new Journal(journalPath).read()).map(({ fault }) => extraTimeOf(fault, faultKinds))
  return healingLimitMs(kinds, target)
}

/** Heals a run whose process is gone. */
export async function healOne(entry: RegisteredRun, say: (line: string) => void): Promise<HealReport> {
  const { run, harness, guardian } = entry
  if (isAlive(harness)) {
    say(
      `${run} is still running (process ${harness.pid}), so it was skipped. Stop it with kill -INT ${harness.pid}; ` +
        'it heals its faults before it exits.',
    )
    return { healed: [], left: [] }
  }
  for (const task of tasksOf(entry)) say(`${run}: ${task}`)
  if (guardian && isAlive(guardian)) {
    say(`${run}: waiting for its guardian (cleanup process ${guardian.pid}) to finish`)
    await waitForHealer(guardian, entry)
  }
  const { contextPath } = healingFilesOf(entry)
  if (!existsSync(contextPath)) {
    registerRun({ ...entry, wasMissing: true })
    return {
      healed: [],
      left: [
        `${run}: its folder is gone (${dirname(contextPath)}), so Haywire does not know its faults. Put it back, and ` +
          `run \`haywire heal\` again. If you cannot, check ${entry.target} for nodes that are off, stopped services, ` +
          'test data, and nft tables and timers named haywire_…',
      ],
    }
  }
  if (entry.wasMissing) registerRun({ ...entry, wasMissing: false })
  const report = await healFromFolder({ ...entry, contextPath }, say)
  for (const text of report.healed) say(`${run}: healed: ${text}`)
  if (report.left.length === 0) forgetRun(entry)
  else noted(() => redactRun(entry))
  if (report.left.length === 0 && report.healed.length === 0) say(`${run}: nothing left to heal`)
  return report
}

/** Waits until the process exits, for as long as healing the run may take. */
async function waitForHealer(healer: ProcessIdentity, run: RegisteredRun): Promise<void> {
  const limit = performance.now() + healsWithinMs(run)
  while (isAlive(healer) && performance.now() < limit) await pause(200)
}

function tasksOf(run: RegisteredRun): string[] {
  const { contextPath, journalPath } = healingFilesOf(run)
  if (!existsSync(contextPath)) return []
  const { target } = readRunContext(contextPath)
  hideSecretsOf(target)
  return tasksForPerson(new Journal(journalPath), faultKinds, target)
}

async function healFromFolder({ run, contextPath }: RegisteredRun, say: (line: string) => void): Promise<HealReport> {
  const context = readRunContext(contextPath)
  hideSecretsOf(context.target)
  const access = accessTo(context.target)
  const journal = new Journal(context.journalPath)
  try {
    for (const text of await endOwners(journal)) say(`${run}: ${text}`)
    if (context.target.twin && !existsSync(labDir(context.target.name))) {
      say(`${run}: its twin ${context.target.name} was removed, so its faults are gone too`)
      return await endProcesses({ journal, access, by: 'heal' }, { only: ({ node }) => node === undefined })
    }
    if (!(await readyForHealing(context.target))) {
      say(`${run}: the containers of ${context.target.name} were removed, so their faults are gone too`)
      for (const task of workerTasks({ journal, kinds: faultKinds })) say(`${run}: if its workers still exist, ${task}`)
      return await endProcesses({ journal, access, by: 'heal' }, { only: ({ node }) => node === undefined })
    }
    say(`${run}: healing the active faults in ${context.journalPath}`)
    return await healRun(healingOf(context, access, 'heal'))
  } catch (error) {
    const workers = context.target.kubernetes && (await healWorkers(healingOf(context, access, 'heal')))
    return { healed: workers?.healed ?? [], left: [`${run}: ${messageOf(error)}`, ...(workers?.left ?? [])] }
  } finally {
    await access.close()
  }
}

function toStdout(line: string): void {
  process.stdout.write(`${line}\n`)
}

function toStderr(line: string): void {
  process.stderr.write(`${line}\n`)
}
