// The clients of a scenario: its workload, and any that it starts itself. They keep writing while faults are healed,
// and their writes are read back at the end.
import type { Access } from '../../harness/access.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { abandonedSessionsWatch } from '../../harness/workload/abandoned-sessions.ts'
import { Cues } from '../../harness/workload/cues.ts'
import { recordHeld, type Held } from '../../harness/workload/held.ts'
import type { HistoryWriter } from '../../harness/history/history.ts'
import type { Journal } from '../../harness/leases/journal.ts'
import { registerChecks } from '../../harness/workload/register-ops.ts'
import { Registers } from '../../harness/workload/registers.ts'
import { repeats } from '../../harness/workload/repeats.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Load } from '../../harness/systems/contract/system.ts'
import type { Target } from '../../harness/target/target.ts'
import { limited } from '../../harness/time/deadline.ts'
import { Workload, type Writer, type WriteTo } from '../../harness/workload/workload.ts'
import { asksFor, checksOn } from '../catalogue/capabilities.ts'

/** A rate that no client reaches, so each sends its next request as soon as it has an answer. */
const fullLoad = 1000
/** Four clients at full speed keep a twin busy, and leave a host with two CPUs enough capacity to measure. */
const fullLoadClients = 4
/** Clients in addition to the workload: fewer than the connections that a product allows. */
const otherClients = 8
/** Extra time, on top of its limit, for a healthy cluster to acknowledge a write, in ms. */
const writesWithinMs = 10_000
/** The time for writes that were overdue, and are sent all at once, in ms. */
const catchUpMs = 3000

interface Parts {
  target: Target
  access: Access
  history: HistoryWriter
  journal: Journal
  run: string
}

export class Clients {
  readonly #parts: Parts & { cues: Cues }
  readonly #workload: Workload | undefined
  readonly #all: Workload[]
  readonly #held: Held[]
  readonly #repeats: boolean
  /** absent unless a check judges registers */
  readonly #registerWriter: Writer | undefined
  readonly #over = new AbortController()
  #registers: Registers | undefined
  /** The cluster has recovered: held sessions and failed writes must work now. */
  #recovered = false

  constructor(
    parts: Parts,
    scenario: Pick<Scenario, 'needs' | 'uses' | 'promises' | 'waived'>,
    writer: Writer | undefined,
    timeoutMs: number,
  ) {
    const { path, clock } = parts.history
    const watch = writer?.leavesSessions && abandonedSessionsWatch(parts.access, clock, this.#over.signal)
    this.#parts = { ...parts, cues: new Cues(path, clock, watch) }
    this.#workload =
      writer && asksFor(scenario, 'workload') && parts.target.workload
        ? new Workload({
            ...this.#parts,
            writer,
            // Healing may take as long as the body.
            lastsMs: 2 * timeoutMs,
            ...(asksFor(scenario, 'full-load') ? { perSecond: fullLoad, clients: fullLoadClients } : {}),
          })
        : undefined
    this.#all = this.#workload ? [this.#workload] : []
    const { target, access } = parts
    const checks = checksOn(target, scenario)
    const isJudged = (check: string): boolean => checks.includes(check)
    this.#held = (systemOf(target).held?.(target, access) ?? []).filter(({ checks }) => checks.some(isJudged))
    this.#repeats = isJudged(repeats.check)
    this.#registerWriter = this.#workload && Object.values(registerChecks).some(isJudged) ? writer : undefined
  }

  /** the part of the workload that a scenario may use */
  get load(): Load {
    return this.#workload ?? noWorkload
  }

  get writeTo(): WriteTo | undefined {
    return this.#workload?.writeTo
  }

  /**
   * Waits for the clients' first answer, so that they are running before the first fault. Rejects if the product
   * refuses their login. If no answer comes, the scenario goes on and shows why.
   */
  async start(signal: AbortSignal): Promise<void> {
    await this.#workload?.start(signal)
    using working = limited(writesWithinMs, signal)
    await this.#workload?.acknowledgedOnce(working.signal).catch(() => undefined)
    await this.#startRegisters(signal)
    await recordHeld(this.#held, 'take', { history: this.#parts.history, signal })
  }

  async #startRegisters(signal: AbortSignal): Promise<void> {
    if (!this.#registerWriter) return
    const store = await this.#registerWriter.registers?.()
    if (!store) throw new Error('a guarantee about reads needs `set` and `get` in the workload module')
    this.#registers = new Registers({ ...this.#parts, store })
    await this.#registers.start(signal)
  }

  async alsoWrite(writer: Writer, perSecond: number, signal: AbortSignal): Promise<Load> {
    const load = new Workload({ ...this.#parts, writer, perSecond, clients: otherClients })
    this.#all.push(load)
    await load.start(signal)
    return load
  }

  /** Waits briefly until a new write is acknowledged. If none is, the checks judge that. */
  async caughtUp(signal: AbortSignal): Promise<void> {
    using writing = limited(catchUpMs + (this.#workload?.everyMs ?? 0), signal)
    await this.#workload?.acknowledgedOnce(writing.signal).catch(() => signal.throwIfAborted())
  }

  /** Rejects unless a write is acknowledged within `stallMs` plus a margin. */
  async acknowledgedAgain({
    stallMs = 0,
    signal,
  }: {
    stallMs?: number | undefined
    signal: AbortSignal
  }): Promise<void> {
    const limitMs = stallMs + writesWithinMs + (this.#workload?.everyMs ?? 0)
    using writing = limited(limitMs, signal)
    await this.#workload?.acknowledgedOnce(writing.signal).catch((cause: unknown) => {
      throw new Error(`no write was acknowledged within ${sayMs(limitMs)} after the cluster was healthy again`, {
        cause,
      })
    })
    this.#recovered = true
  }

  async stop(signal: AbortSignal): Promise<void> {
    try {
      await Promise.all([this.#each(load => load.stop(signal)), this.#registers?.stop()])
      if (this.#recovered) await recordHeld(this.#held, 'revisit', { history: this.#parts.history, signal })
    } finally {
      this.#over.abort()
      this.#parts.cues.close()
      // Whatever cannot be released expires by itself.
      await Promise.allSettled(this.#held.map(async held => held.release?.()))
    }
  }

  /** Reads the writes back from every place that lists them, then retries some of those that failed. */
  async readBack(signal: AbortSignal): Promise<void> {
    const { access } = this.#parts
    // A reader may write a record to prove an empty list, which it must not do if `setup` has refused or never ran.
    await Promise.all([
      this.#each(async load => load.isLoggedIn && load.readBack({ access, signal })),
      this.#registers?.readBack(signal),
    ])
    if (this.#recovered && this.#repeats) await this.#workload?.repeatFailed({ access, signal })
  }

  /** If one fails, the others still run. */
  async #each(turn: (load: Workload) => Promise<unknown>): Promise<void> {
    const failures: string[] = []
    for (const load of this.#all) await turn(load).catch((error: unknown) => failures.push(messageOf(error)))
    if (failures.length > 0) throw new Error(failures.join('; '))
  }
}

const noWorkload: Load = { acknowledgedOnce: withoutWorkload, unlisted: withoutWorkload }

function withoutWorkload(): Promise<never> {
  return Promise.reject(new Error('no workload runs in this scenario, so nothing is ever acknowledged'))
}
