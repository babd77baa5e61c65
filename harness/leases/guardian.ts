// When the harness dies, somebody else heals: one detached process per run, which needs nothing but the journal.
import { statSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import { endOwners, healOpenLeases, healRun, noted, type HealReport, type RunHealing } from './heal.ts'
import { Journal, leftOpen, openLeases, type JournalLease } from './journal.ts'
import { guardianGraceMs } from './lease.ts'
import { faultLimitMs } from './limits.ts'
import { startHelper } from '../host/helper-process.ts'
import { identityOf, isAlive, type ProcessIdentity } from '../host/process-identity.ts'
import { readRunContext } from '../run-context.ts'
import { registerRun, unregisterRun, type RegisteredRun } from '../host/run-registry.ts'

/** Starting a Node process takes a quarter of a second; where forty programs want two processors, half a minute. In ms. */
const readyLimitMs = 60_000
/** A look at a process and at the size of a file costs next to nothing, and a deadline is seconds. In ms. */
const pollEveryMs = 250
const endOfRun = 'end\n'

export interface Guardian {
  readonly pid: number
  /**
   * The run is over: the guardian heals what is open even so, and ends. What it gives says that it had not lived so
   * long, if so. Once `abandoned`, it heals no longer: what is open stays so, for `haywire heal`.
   */
  end(abandoned?: AbortSignal): Promise<{ lost?: string }>
}

/**
 * Starts the guardian of this process and registers the run. It stands before anything is broken: the promise waits for
 * it. `program` is the file that it runs.
 */
export async function startGuardian(contextPath: string, program: string): Promise<Guardian> {
  const { run, runDir, journalPath, target } = readRunContext(contextPath)
  const harness = identityOf(process.pid)
  if (!harness) throw new Error('this process is not to be found in /proc; Haywire needs Linux')
  const entry: RegisteredRun = { run, target: target.name, contextPath, journalPath, harness }
  const log = join(runDir, 'guardian.log')
  const helper = await startHelper(program, [contextPath, String(harness.pid), harness.startTime], {
    called: 'the guardian',
    log,
    readyLimitMs,
  })
  const { child, identity: guardian, pipe, exited } = helper
  await helper.ready
  if (!isAlive(guardian)) throw new Error(`the guardian ended as soon as it had begun; see ${log}`)
  child.stdout?.destroy()
  registerRun({ ...entry, guardian })
  // Neither the process nor the pipe keeps this one alive; the pipe's end tells the guardian that this one is gone.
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
      // One that was killed has not done it.
      if (leftOpen(new Journal(journalPath).read()).length === 0) unregisterRun(entry)
      if (!lost || abandoned?.aborted) return {}
      return {
        lost: `the guardian (process ${guardian.pid}) ended in the middle of the run; its log: ${log}. Had Haywire died after it, faults would have stayed until \`haywire heal\`.`,
      }
    },
  }
}

export interface GuardianOptions {
  contextPath: string
  harness: ProcessIdentity
  /** ends when the harness ends; `end` on it says that it ends well */
  pipe: Readable
  healing: RunHealing
  say: (text: string) => void
}

/** The guardian's life. Settles when the run has ended, well or not, and what could be healed is. */
export async function guard({ contextPath, harness, pipe, healing, say }: GuardianOptions): Promise<HealReport> {
  const { journal } = healing
  const { run } = readRunContext(contextPath)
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
      lease => !tried.has(lease.id) && isOverdue(lease, faultLimitMs(healing.access.target)),
    )
    if (overdue.length === 0) return
    for (const { id } of overdue) tried.add(id)
    note(
      `past their deadline, and the harness (process ${harness.pid}) does nothing: ${overdue.map(({ fault }) => fault.title).join('; ')}`,
    )
    tell(await healOpenLeases(healing, { only: ({ id }) => overdue.some(lease => lease.id === id) }))
  }

  async function finish(why: string): Promise<HealReport> {
    const left = leftOpen(journal.read())
    if (left.length === 0) say(`${why}; nothing is left to heal`)
    else note(`${why}; left open: ${left.join('; ')}`)
    const report = await healRun(healing)
    tell(report)
    if (report.left.length === 0) unregisterRun({ run, contextPath })
    return report
  }

  function tell({ healed, left }: HealReport): void {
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
