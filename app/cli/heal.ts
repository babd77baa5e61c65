// `haywire heal`: undoes what a crashed run left behind, exactly that, and says what it did.
import { messageOf } from '../../harness/error-text.ts'
import { existsSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { Command } from 'commander'
import { removeAbandonedBrowserFolders } from '../../harness/access/browser-folder.ts'
import { accessTo, faultKinds } from '../../harness/systems/index.ts'
import { openOwnEngine } from '../../harness/engine/open.ts'
import { wasKilled } from '../../harness/engine/private.ts'
import { endOwners, endProcesses, healRun, type HealReport } from '../../harness/leases/heal.ts'
import { Journal, openLeases } from '../../harness/leases/journal.ts'
import { healingLimitMs } from '../../harness/leases/limits.ts'
import { isAlive } from '../../harness/host/process-identity.ts'
import type { Target } from '../../harness/target.ts'
import { readRunContext } from '../../harness/run-context.ts'
import { registeredRuns, unregisterRun, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { healingOf } from '../run/healing.ts'
import { holdLab } from '../run/hold-lab.ts'
import { readTargetFile } from '../targets/target-file.ts'
import { abandonedLabs, labDir, removeLab } from '../targets/twins.ts'

export function healCommand(): Command {
  return new Command('heal')
    .description('undo what crashed runs left behind, exactly that, and say what was done')
    .argument(
      '[target]',
      'only runs and twins of this target: its name or its file (default: all); what a killed engine or browser of ours left is looked for in any case',
    )
    .option('--json', 'machine-readable, on stdout')
    .action(async (target: string | undefined, { json }: { json?: boolean }) => {
      const say = json ? toStderr : toStdout
      const report = await healRuns(target, say)
      // Also what a run of another machine has left on it. Where somebody has the lab, what is left here is told first.
      const refused =
        target !== undefined && existsSync(target)
          ? await healShared(readTargetFile(target), say).catch((error: unknown) => error)
          : undefined
      if (json) toStdout(JSON.stringify(report, null, 2))
      requireHealed(report)
      if (refused !== undefined) throw refused
    })
}

/** Whoever holds a lab heals it first. */
async function healShared(real: Target, say: (line: string) => void): Promise<void> {
  const { signal } = new AbortController()
  await using _held = await holdLab(real, { doing: 'heal', say, signal })
}

/** Throws ExitError 5 that says what is left. */
export function requireHealed({ left }: HealReport): void {
  if (left.length > 0)
    throw new ExitError(
      exitCodes.unhealed,
      `healing is incomplete, ${left.length === 1 ? 'one thing is' : `${left.length} things are`} left:\n${left.map(text => `- ${text}`).join('\n')}`,
    )
}

/** Heals every registered run whose processes are gone. */
export async function healRuns(target: string | undefined, say: (line: string) => void): Promise<HealReport> {
  const name = target !== undefined && existsSync(target) ? readTargetFile(target).name : target
  const runs = registeredRuns().filter(run => name === undefined || run.target === name)
  const reports: HealReport[] = []
  // An engine of our own that was killed may have left twins: what is in it is seen, and healed, when it runs again.
  // One that cannot be started keeps no other cluster from being healed.
  if (wasKilled())
    await openOwnEngine(say).catch((error: unknown) =>
      reports.push({
        healed: [],
        left: [
          `what our own container engine carried when it was killed, because it does not start: ${messageOf(error)}`,
        ],
      }),
    )
  for (const run of runs) reports.push(await healOne(run, say))
  // A twin is healed by being thrown away, once no fault in it is open any more.
  const labs = (await abandonedLabs()).filter(lab => name === undefined || lab === name)
  for (const lab of labs) {
    await removeLab(lab, { say, asked: true })
    reports.push({ healed: [`removed the twin ${lab}, which had no run any more`], left: [] })
    say(`removed the twin ${lab}, which had no run any more`)
  }
  for (const folder of removeAbandonedBrowserFolders()) {
    reports.push({ healed: [`removed ${folder}, which a killed browser left`], left: [] })
    say(`removed ${folder}, which a killed browser left`)
  }
  if (reports.length === 0)
    say(`Nothing to heal: no run${name === undefined ? '' : ` on ${name}`} has left anything open.`)
  return { healed: reports.flatMap(({ healed }) => healed), left: reports.flatMap(({ left }) => left) }
}

/** Longest that healing what is open of a run may take, in ms: one fault after the other, and what was made. */
export function healsWithinMs({ contextPath, journalPath }: RegisteredRun): number {
  if (!existsSync(contextPath)) return 0
  const { target } = readRunContext(contextPath)
  const kinds = openLeases(new Journal(journalPath).read()).map(({ fault }) => faultKinds[fault.kind])
  return healingLimitMs(kinds, target)
}

/** What a run has left whose command is gone. */
export async function healOne(entry: RegisteredRun, say: (line: string) => void): Promise<HealReport> {
  const { run, harness, guardian, contextPath } = entry
  if (isAlive(harness)) {
    say(
      `${run} is still running (process ${harness.pid}): left alone. End it with kill -INT ${harness.pid}; it heals before it ends.`,
    )
    return { healed: [], left: [] }
  }
  if (guardian && isAlive(guardian)) {
    say(`${run}: its guardian (process ${guardian.pid}) is at work; waiting for it`)
    // As long as all that it heals may take.
    const limit = performance.now() + healsWithinMs(entry)
    while (isAlive(guardian) && performance.now() < limit) await pause(200)
  }
  if (!existsSync(contextPath)) {
    unregisterRun(entry)
    return {
      healed: [],
      left: [
        `${run}: its folder is gone (${contextPath}), and with it the list of what it began; it is forgotten now. Look at the nodes of ${entry.target} for nft tables and timers named haywire_…`,
      ],
    }
  }
  const report = await healFromFolder(entry, say)
  for (const text of report.healed) say(`${run}: healed: ${text}`)
  if (report.left.length === 0) unregisterRun(entry)
  if (report.left.length === 0 && report.healed.length === 0) say(`${run}: nothing was open any more`)
  return report
}

async function healFromFolder({ run, contextPath }: RegisteredRun, say: (line: string) => void): Promise<HealReport> {
  const context = readRunContext(contextPath)
  const access = accessTo(context.target)
  const journal = new Journal(context.journalPath)
  try {
    for (const text of await endOwners(journal)) say(`${run}: ${text}`)
    if (context.target.twin && !existsSync(labDir(context.target.name))) {
      say(`${run}: its twin ${context.target.name} has been removed, and with it whatever was open on it`)
      return await endProcesses({ journal, access, by: 'heal' }, { only: ({ node }) => node === undefined })
    }
    say(`${run}: healing what ${context.journalPath} leaves open`)
    return await healRun(healingOf(context, access, 'heal'))
  } catch (error) {
    return { healed: [], left: [`${run}: ${messageOf(error)}`] }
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
