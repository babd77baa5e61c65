// The clients of a scenario: its workload, and those that it starts beside it. They go on while everything is healed, and
// in the end what they made is read back.
import type { Access } from '../../harness/access.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { recordHeld, type Held } from '../../harness/workload/held.ts'
import type { HistoryWriter } from '../../harness/history/history.ts'
import type { Journal } from '../../harness/leases/journal.ts'
import { repeats } from '../../harness/workload/repeats.ts'
import { limitFor, type Scenario } from '../../harness/scenario.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Load } from '../../harness/systems/system.ts'
import type { Target } from '../../harness/target.ts'
import { limited } from '../../harness/time/deadline.ts'
import { Workload, type Writer } from '../../harness/workload/workload.ts'
import { asksFor, unseenOn } from '../catalogue/capabilities.ts'

/** More a second than the clients of a workload can ask for: each asks again as soon as it has its answer. */
const fullLoad = 1000
/**
 * Each asks again as soon as it is answered: four keep a twin's nodes busy and leave a host of two processors enough to
 * measure.
 */
const fullLoadClients = 4
/** Beside the workload: fewer than the connections that a product keeps for them. */
const otherClients = 8
/** Longest that a steady cluster may need to acknowledge something, on top of its own bound, in ms. */
const writesWithinMs = 10_000

interface Parts {
  target: Target
  access: Access
  history: HistoryWriter
  journal: Journal
  run: string
}

export class Clients {
  readonly #parts: Parts
  readonly #workload: Workload | undefined
  readonly #all: Workload[]
  readonly #held: Held[]
  readonly #repeats: boolean
  /** The cluster has recovered: what was held, or has failed, must work now. */
  #recovered = false

  constructor(
    parts: Parts,
    scenario: Pick<Scenario, 'needs' | 'uses' | 'limit' | 'bounds' | 'promises' | 'waived'>,
    writer: Writer | undefined,
  ) {
    this.#parts = parts
    this.#workload =
      writer && asksFor(scenario, 'workload') && parts.target.workload
        ? new Workload({
            ...parts,
            writer,
            // Healing may take as long as the body.
            lastsMs: 2 * limitFor(scenario, parts.target),
            ...(asksFor(scenario, 'full-load') ? { perSecond: fullLoad, clients: fullLoadClients } : {}),
          })
        : undefined
    this.#all = this.#workload ? [this.#workload] : []
    const { target, access } = parts
    const unseen = unseenOn(target, scenario)
    const isJudged = (check: string): boolean => scenario.promises.includes(check) && !unseen.has(check)
    this.#held = (systemOf(target).held?.(target, access) ?? []).filter(({ checks }) => checks.some(isJudged))
    this.#repeats = isJudged(repeats.check)
  }

  /** as far as the scenario may know it */
  get load(): Load {
    return this.#workload ?? noWorkload
  }

  /**
   * Rejects when the product does not let them in. They are at work before the first fault, however slow the first answer
   * is. Where none comes, the scenario shows why.
   */
  async start(signal: AbortSignal): Promise<void> {
    await this.#workload?.start(signal)
    using working = limited(writesWithinMs, signal)
    await this.#workload?.acknowledgedOnce(working.signal).catch(() => undefined)
    await recordHeld(this.#held, 'take', { history: this.#parts.history, signal })
  }

  async alsoWrite(writer: Writer, perSecond: number, signal: AbortSignal): Promise<Load> {
    const load = new Workload({ ...this.#parts, writer, perSecond, clients: otherClients })
    this.#all.push(load)
    await load.start(signal)
    return load
  }

  /** Rejects unless something is acknowledged within the time that the cluster has for it, `stallMs`, and a bit. */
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
      throw new Error(
        `nothing was acknowledged within ${sayMs(limitMs)} of the time when the cluster looked steady again`,
        { cause },
      )
    })
    this.#recovered = true
  }

  async stop(signal: AbortSignal): Promise<void> {
    try {
      await this.#each(load => load.stop(signal))
      if (this.#recovered) await recordHeld(this.#held, 'revisit', { history: this.#parts.history, signal })
    } finally {
      // What cannot be given back expires by itself.
      await Promise.allSettled(this.#held.map(async held => held.release?.()))
    }
  }

  /** What they made is looked for wherever it can be read. Then some of the writes that failed are repeated. */
  async readBack(signal: AbortSignal): Promise<void> {
    const { access } = this.#parts
    await this.#each(load => load.readBack({ access, signal }))
    if (this.#recovered && this.#repeats) await this.#workload?.repeatFailed({ access, signal })
  }

  /** One that fails keeps no other from its turn. */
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
