// `haywire stop`: stops all runs of this user, waits until their faults are healed, and blocks new runs.
import { setTimeout as pause } from 'node:timers/promises'
import { Command } from 'commander'
import { sayMs } from '../../harness/time/duration.ts'
import { isAlive } from '../../harness/host/process-identity.ts'
import { registeredRuns, type RegisteredRun } from '../../harness/host/run-registry.ts'
import { stopRuns } from '../../harness/host/stopped.ts'
import type { HealReport } from '../../harness/leases/heal.ts'
import { Journal, leftOpen, notReturned, openLeases } from '../../harness/leases/journal.ts'
import { healOne, healsWithinMs, requireHealed } from './heal.ts'

/** A run that has not started healing after this time is stuck. It is killed, and its guardian heals instead. */
const hangsAfterMs = 30_000
/** The time a run gets, after healing, to read back its data, fetch logs and remove its twin. */
const endsWithinMs = 600_000
/** The time a run that has just started needs to register itself. */
const registersWithinMs = 1000

export function stopCommand(): Command {
  return new Command('stop')
    .option('--json', 'print the result as JSON')
    .action(async ({ json }: { json?: boolean }) => {
      const say = (line: string): void => void (json ? process.stderr : process.stdout).write(`${line}\n`)
      const report = await stopAll(say)
      if (json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`)
      requireHealed(report)
    })
}

export async function stopAll(
  say: (line: string) => void,
  hangsAfter = hangsAfterMs,
): Promise<HealReport & { runs: string[] }> {
  stopRuns()
  say('New runs are blocked until you run `haywire resume`.')
  const ending = new Map<string, Promise<HealReport>>()
  const since = performance.now()
  // A run that was just starting registers a moment later, and then stops by itself.
  while (performance.now() - since < registersWithinMs) {
    for (const run of registeredRuns())
      if (!ending.has(run.contextPath)) ending.set(run.contextPath, end(run, say, hangsAfter))
    await pause(100)
  }
  const reports = await Promise.all(ending.values())
  if (reports.length === 0) say('No run was active.')
  return {
    runs: [...ending.keys()],
    healed: reports.flatMap(({ healed }) => healed),
    left: reports.flatMap(({ left }) => left),
  }
}

/** Waits for a live run to end, then heals whatever it left. */
async function end(run: RegisteredRun, say: (line: string) => void, hangsAfter: number): Promise<HealReport> {
  const journal = new Journal(run.journalPath)
  const open = leftOpen(journal.read())
  if (isAlive(run.harness)) {
    say(`${run.run}: stopping${open.length === 0 ? '' : `, and healing: ${open.join('; ')}`}`)
    await ended(run, journal, say, hangsAfter)
  }
  const unhealed = registeredRuns().some(({ contextPath }) => contextPath === run.contextPath)
  const { left } = unhealed ? await healOne(run, say) : { left: [] }
  const state = journal.read()
  const still = leftOpen(state)
  const healed = notReturned(state).length > 0 ? [] : open.filter(what => !still.includes(what))
  const told = [
    ...(healed.length > 0 ? [`healed: ${healed.join('; ')}`] : []),
    ...(still.length > 0 ? [`NOT healed: ${still.join('; ')}`] : []),
  ]
  say(`${run.run}: stopped; ${told.join('; ') || 'there was nothing to heal'}`)
  return { healed, left }
}

/** Kills the run if it is stuck, so that its guardian heals. */
async function ended(
  entry: RegisteredRun,
  journal: Journal,
  say: (line: string) => void,
  hangsAfter: number,
): Promise<void> {
  const { run, harness } = entry
  const since = performance.now()
  const limitMs = endsWithinMs + healsWithinMs(entry)
  while (isAlive(harness)) {
    const open = openLeases(journal.read())
    const heals = open.length === 0 || open.some(({ healer }) => healer !== undefined)
    const limit = heals ? limitMs : hangsAfter
    if (performance.now() - since > limit) {
      say(`${run}: no progress for ${sayMs(limit)}; killing process ${harness.pid}`)
      process.kill(harness.pid, 'SIGKILL')
      while (isAlive(harness)) await pause(10)
    } else await pause(200)
  }
}
