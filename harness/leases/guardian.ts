// The guardian is a detached cleanup process, one per run. If Haywire dies, it heals the faults from the journal.
import { statSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import { AfterBoot } from './after-boot.ts'
import { endOwners, healOpenLeases, healRun, tasksForPerson, type HealReport, type RunHealing } from './heal.ts'
import { Journal, leftOpen, noted, openLeases, type JournalLease } from './journal.ts'
import { guardianGraceMs } from './lease.ts'
import { faultLimitMs, lateFencingMs } from './limits.ts'
import { startHelper } from '../host/helper-process.ts'
import { isAlive, ownIdentity, type ProcessIdentity } from '../host/process-identity.ts'
import { readRunContext, sharedContextPath } from '../run-context.ts'
import { registerRun, unregisterRun, type RegisteredRun } from '../host/run-registry.ts'
import { extraTimeOf } from '../fault.ts'

/** Node normally starts in 0.25 s, but has taken 30 s with forty processes competing for two CPUs. */
const readyLimitMs = 60_000
/** Checking a process and a file size is cheap, and deadlines are whole seconds. */
const pollEveryMs = 250
const endOfRun = 'end\n'

export interface Guardian {
  readonly pid: number
  /**
   * Tells the guardian that the run is over, and waits until it has healed anything still open and exited. Returns
   * `lost` if the guardian had died earlier. Aborting `abandoned` kills it, leaving the rest to `haywire heal`.
   */
  end(abandoned?: AbortSignal): Promise<{ lost?: string }>
}

/**
 * Starts the guardian for this process and registers the run. Resolves once the guardian is ready, so await it before
 * the first fault. `program` is the guardian's entry file.
 */
export async function startGuardian(contextPath: string, program: string): Promise<Guardian> {
  const { run, runDir, journalPath, target } = readRunContext(contextPath)
  const harness = ownIdentity()
  const entry: RegisteredRun = {
    run,
    target: target.name,
    contextPath: sharedContextPath({ runDir }),
    journalPath,
    harness,
  }
  const log = join(runDir, 'guardian.log')
  const helper = await startHelper(program, [contextPath, String(harness.pid), harness.startTime], {
    called: 'the guardian',
    log,
    readyLimitMs,
  })
  const { child, identity: guardian, pipe, exited } = helper
  await helper.ready
  if (!isAlive(guardian)) throw new Error(`the guardian exited right after it started; see ${log}`)
  child.stdout?.destroy()
  registerRun({ ...entry, guardian })
  // Neither the child nor the pipe may keep this process alive. When the pipe closes, the guardian knows that it died.
  child.unref()
  ;(pipe as Socket).unref()
  return {
    pid: guardian.pid,
    async end(abandoned) {
      const lost = !isAlive(guardian)
      if (!lost) {
        const stop = (): void => void child.kill('SIGKILL')
        child.ref()
        pipe.end(endOfRun)
        if (abandoned?.aborted) stop()
        abandoned?.addEventListener('abort', stop, { once: true })
        await exited
        abandoned?.removeEventListener('abort', stop)
      }
      // A guardian that was killed has not unregistered the run.
      if (leftOpen(new Journal(journalPath).read()).length === 0) unregisterRun(entry)
      if (!lost || abandoned?.aborted) return {}
      return {
        lost:
          `the guardian (process ${guardian.pid}) exited during the run; its log: ${log}. ` +
          'If Haywire had also died, faults would have stayed until `haywire heal`.',
      }
    },
  }
}

export interface GuardianOptions {
  contextPath: string
  harness: ProcessIdentity
  /** closes when the harness exits; the line `end` signals a normal exit */
  pipe: Readable
  healing: RunHealing
  say: (text: string) => void
}

/** The guardian's main loop. Resolves when the run has ended or died, and everything that can be healed is healed. */
export async function guard({ contextPath, harness, pipe, healing, say }: GuardianOptions): Promise<HealReport> {
  const { journal } = healing
  const { run, runDir } = readRunContext(contextPath)
  const changed = new AbortController()
  let text = ''
  pipe.setEncoding('utf8').on('data', (more: string) => {
    text += more
  })
  pipe.once('end', () => changed.abort())
  pipe.once('error', () => changed.abort())
  const tried = new Set<string>()
  let seen = { size: 0, leases: [] as JournalLease[] }

  for (;;) {
    await pause(pollEveryMs, undefined, { signal: changed.signal.aborted ? undefined : changed.signal }).catch(
      () => undefined,
    )
    if (text === endOfRun) return finish('the run has ended')
    if (!isAlive(harness)) {
      for (const text of await endOwners(journal)) note(text)
      return finish(`the harness (process ${harness.pid}) is gone`)
    }
    await healOverdue()
  }

  async function healOverdue(): Promise<void> {
    const size = statSync(journal.path, { throwIfNoEntry: false })?.size ?? 0
    if (size !== seen.size) seen = { size, leases: openLeases(journal.read()) }
    const overdue = seen.leases.filter(
      lease =>
        !tried.has(lease.id) &&
        isOverdue(lease, faultLimitMs(healing.access.target) + extraTimeOf(lease.fault, healing.kinds).lastsMs),
    )
    if (overdue.length === 0) return
    for (const { id } of overdue) tried.add(id)
    const titles = overdue.map(({ fault }) => fault.title).join('; ')
    note(`past their deadline, and not healed by the harness (process ${harness.pid}): ${titles}`)
    noteReport(await healOpenLeases(healing, { only: ({ id }) => overdue.some(lease => lease.id === id) }))
  }

  async function finish(why: string): Promise<HealReport> {
    const left = leftOpen(journal.read())
    if (left.length === 0) say(`${why}; nothing is left to heal`)
    else note(`${why}; left open: ${left.join('; ')}`)
    for (const task of tasksForPerson(journal, healing.kinds, healing.access.target)) note(task)
    const report = await healRun(healing)
    noteReport(report)
    // The cluster may yet reboot a node for a fault that has just been healed.
    if (report.left.length === 0 && report.healed.length > 0 && journal.read().boots) {
      await pause(lateFencingMs)
      const late = await new AfterBoot(healing).onAll([])
      noteReport(late)
      report.healed.push(...late.healed)
      report.left.push(...late.left)
    }
    if (report.left.length === 0) unregisterRun({ run, contextPath: sharedContextPath({ runDir }) })
    return report
  }

  function noteReport({ healed, left }: HealReport): void {
    for (const text of healed) note(`healed: ${text}`)
    for (const text of left) note(`LEFT: ${text}`)
  }

  function note(text: string): void {
    say(text)
    noted(() => journal.append({ type: 'note', by: 'guardian', text }))
  }
}

function isOverdue({ deadlineNs, phase }: JournalLease, healsWithinMs: number): boolean {
  const healing = phase === 'healing' || phase === 'healed'
  const graceMs = guardianGraceMs + (healing ? healsWithinMs : 0)
  return process.hrtime.bigint() > deadlineNs + BigInt(graceMs) * 1_000_000n
}
