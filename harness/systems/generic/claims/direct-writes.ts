// Paces the writes that are sent to single nodes, and adds those that show whether a write goes where it is sent.
import { controlWrites } from '../../../checks/analysis/rival-claims.ts'
import { now, type RunClock } from '../../../time/clock.ts'
import type { WriteTo } from '../../../workload/workload.ts'
import { writeMs } from '../records.ts'

const restMs = 400
/** A primary that nobody doubts shows that such writes can work. It may be read-only at first. */
const examples = { most: 10, restAfterFailureMs: 2000 }

/** Two nodes that have acknowledged in turn this often are a split brain, and more writes would only deepen it. */
const enoughAlternations = 10

/** A node gets one write at a time. */
interface Turn {
  dueAt: number
  timeoutMs: number
  examples: number
  hasAcknowledged: boolean
}

/** Nodes that claim one service, and which of them acknowledged a write last. */
interface Contest {
  nodes: string[]
  alternations: number
  last?: string
}

export class DirectWrites {
  readonly #writeTo: WriteTo
  readonly #clock: RunClock
  readonly #shards: number
  readonly #turns = new Map<string, Turn>()
  readonly #control = { sent: 0, dueAt: 0, wasAcknowledged: false }
  #contests = new Map<string, Contest>()

  constructor(writeTo: WriteTo, clock: RunClock, shards: number) {
    this.#shards = shards
    this.#writeTo = writeTo
    this.#clock = clock
  }

  /**
   * All these nodes claim to be primary, and each list in `rivals` of the same service. The `intact` ones are asked
   * only if another node was.
   */
  ask({ rivals, partitioned, intact }: { rivals: string[][]; partitioned: string[]; intact: string[] }): void {
    if (this.#control.wasAcknowledged) return
    this.#contests = new Map(
      rivals.map(nodes => {
        const key = nodes.toSorted().join()
        return [key, this.#contests.get(key) ?? { nodes, alternations: 0 }]
      }),
    )
    const open = [...this.#contests.values()].flatMap(one => (one.alternations < enoughAlternations ? one.nodes : []))
    const uncontested = partitioned.filter(node => !rivals.flat().includes(node))
    for (const node of [...open, ...uncontested]) void this.#write(node, { isExample: false })
    for (const node of this.#turns.size > 0 ? intact : []) {
      const { examples: sent = 0, hasAcknowledged = false } = this.#turns.get(node) ?? {}
      if (sent < examples.most * this.#shards && (!hasAcknowledged || this.#control.sent < controlWrites))
        void this.#write(node, { isExample: true })
    }
  }

  async #write(node: string, { isExample }: { isExample: boolean }): Promise<void> {
    const turn = this.#turns.get(node) ?? { dueAt: 0, timeoutMs: writeMs, examples: 0, hasAcknowledged: false }
    const began = now(this.#clock)
    if (began < turn.dueAt) return
    this.#turns.set(node, { ...turn, dueAt: Infinity })
    const isAcknowledged = await this.#writeTo(node, turn.timeoutMs)
    const t = now(this.#clock)
    // A node may refuse the keys of other shards, so it takes more writes to meet one of its own.
    const retryMs = isExample ? examples.restAfterFailureMs : restMs
    const restAfterFailureMs = Math.min(retryMs, Math.max(retryMs / this.#shards, 2 * (t - began)))
    this.#turns.set(node, {
      dueAt: t + (isAcknowledged ? restMs : restAfterFailureMs),
      // A write that is given up may keep its connection on the server, so the next one waits twice as long.
      timeoutMs: t - began >= turn.timeoutMs ? 2 * turn.timeoutMs : turn.timeoutMs,
      examples: turn.examples + Number(isExample),
      hasAcknowledged: turn.hasAcknowledged || isAcknowledged,
    })
    for (const contest of isAcknowledged ? this.#contests.values() : [])
      if (contest.nodes.includes(node) && contest.last !== node)
        Object.assign(contest, { last: node, alternations: contest.alternations + 1 })
    if (isAcknowledged && began >= this.#control.dueAt && this.#control.sent < controlWrites) await this.#sendControl()
  }

  /** The cluster accepts writes now. If it also accepts one without an address, the client finds the primary itself. */
  async #sendControl(): Promise<void> {
    const control = this.#control
    control.dueAt = Infinity
    control.wasAcknowledged = await this.#writeTo(undefined, writeMs)
    control.sent += 1
    control.dueAt = now(this.#clock)
  }
}
