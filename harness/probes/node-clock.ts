// Follows the monotonic clock of one boot of a node. A virtual machine's stands still while it is suspended, so its
// offset has to be measured again afterwards.
import type { ClockOffset } from './clock-offset.ts'

/** A shorter pause cannot be told from a slow answer. */
const leastPauseNs = 250_000_000n
/** Two clocks drift apart by less than one part in this many. */
const driftDivisor = 1000n

/** The node's uptime, and this host's monotonic time before and after the question. */
export interface UptimeReading {
  asked: bigint
  uptimeNs: bigint
  answered: bigint
}

/** The times are this host's. An absent one means no limit. */
interface Period {
  offset?: ClockOffset
  from?: bigint
  until?: bigint
}

export class NodeClock {
  readonly #earlier: Period[] = []
  #current: Period = {}
  #last: { asked: bigint; mostLagNs: bigint } | undefined

  /** Whether the offset is still to be measured: at first, and after each pause. */
  get isUnknown(): boolean {
    return this.#current.offset === undefined
  }

  measured(offset: ClockOffset): void {
    this.#current.offset = offset
  }

  /** Call it regularly. If the node's clock has stood still since the last call, the offset becomes unknown. */
  observe({ asked, uptimeNs, answered }: UptimeReading): void {
    const last = this.#last
    const lagNs = answered - uptimeNs
    const expectedNs = last ? last.mostLagNs + (asked - last.asked) / driftDivisor : lagNs
    const hasPaused = last !== undefined && asked - uptimeNs > expectedNs + leastPauseNs
    if (hasPaused) {
      this.#earlier.push({ ...this.#current, until: last.asked })
      this.#current = { from: answered }
    }
    this.#last = { asked, mostLagNs: hasPaused || lagNs < expectedNs ? lagNs : expectedNs }
  }

  /** The offset at this time of the node's clock. Undefined if it may be before or after a pause. */
  offsetAt(ns: bigint): ClockOffset | undefined {
    return [...this.#earlier, this.#current].find(({ offset, from, until }) => {
      if (!offset) return false
      const here = ns - offset.offsetNs
      return here >= (from ?? here) && here <= (until ?? here)
    })?.offset
  }
}
