// Spaces out the attempts of clients that get no answer. A server that waits for a standby or a majority keeps the
// session of each client that gave up, so attempts at the usual rate would use up its connections. They cannot stop
// altogether, because a lost server is just as silent, and only a new attempt finds its successor.
import { now, type RunClock } from '../time/clock.ts'
import type { Cues } from './cues.ts'

export interface BackoffPlan {
  /** the unanswered attempts that are made at the usual rate, if one of them was given up */
  free: number
  firstGapMs: number
  /** The gaps grow slowly up to this, and stay there until `steadyAttempts` were spaced out. Then they grow fast. */
  steadyGapMs: number
  steadyAttempts: number
  /** the names of the limits that apply to this silence */
  limits: string[]
}

export interface Turn {
  /** the time since the previous attempt, if this one was spaced out */
  heldBackMs?: number
  ended(outcome: Outcome): void
}

interface Outcome {
  /** `info` if the attempt may still be at work on a server */
  phase?: 'ok' | 'fail' | 'info'
  error?: string | undefined
}

const growth = { slow: 1.2, fast: 1.5 }
/** Attempts this long before and after a limit show on which side of it the outage ends. */
const aroundLimitMs = [-2500, -1250, 250, 1500]
/** The shortest gap after the one attempt that follows a cue at once. */
const afterCueMs = 2000
/** A step may have seen a new primary. A plan can have many steps, so they cause at most this many early attempts. */
const mostEarly = 8
/** A quicker error is an answer of the server. */
const leastOwnTimeoutMs = 500
/** A load balancer may send only some attempts to a blocked server, so one answer does not show that it is free. */
const answersPerFree = 2

/** What has happened since the last long run of answers. */
interface Trouble {
  /** the attempts that may each have left a session behind */
  givenUp: number
  /** those that waited for their whole gap, and those that a cue or a limit brought forward */
  spacedOut: number
  early: number
  hasCued: boolean
}

export class Backoff {
  readonly #plan: BackoffPlan
  readonly #clock: RunClock
  readonly #cues: Cues | undefined
  #trouble: Trouble | undefined
  #open = 0
  #lastSent = 0
  #isHoldingBack = false
  /** when the first attempt since the last answer was sent */
  #began: number | undefined
  /** the latest answers in a row, and when the first of them was asked for */
  #answers = { count: 0, since: Infinity }

  /** Without `cues`, nothing is held back. */
  constructor(plan: BackoffPlan, clock: RunClock, cues: Cues | undefined) {
    this.#plan = plan
    this.#clock = clock
    this.#cues = cues
  }

  /** Undefined if the client has to skip this attempt. */
  take(): Turn | undefined {
    const t = now(this.#clock)
    const wasHeldBack = this.#isHoldingBack
    this.#isHoldingBack = !this.#isDue(t)
    if (this.#isHoldingBack) return undefined
    const heldBackMs = Math.round(t - this.#lastSent)
    this.#began ??= t
    this.#lastSent = t
    this.#open += 1
    return { ...(wasHeldBack && { heldBackMs }), ended: outcome => this.#ended(t, outcome) }
  }

  /** An answer allows the next attempt at once, so only the unanswered ones cost a gap. */
  #isDue(t: number): boolean {
    const [trouble, cues, began] = [this.#trouble, this.#cues, this.#began]
    if (!trouble || !cues || began === undefined || trouble.givenUp + this.#open < this.#plan.free) return true
    if (t - this.#lastSent >= this.#gapMs(trouble)) trouble.spacedOut += 1
    else if (t >= this.#cuedAt(began, trouble, cues)) trouble.early += 1
    else return false
    return true
  }

  #ended(sent: number, outcome: Outcome): void {
    this.#open -= 1
    if (this.#mayHaveLeftSession(outcome, now(this.#clock) - sent)) {
      this.#trouble ??= { givenUp: 0, spacedOut: 0, early: 0, hasCued: false }
      this.#trouble.givenUp += 1
      if (sent >= this.#answers.since) this.#answers = { count: 0, since: Infinity }
      return
    }
    this.#began = undefined
    this.#answers = { count: this.#answers.count + 1, since: Math.min(sent, this.#answers.since) }
    const trouble = this.#trouble
    if (!trouble) return
    const isOver = this.#answers.count >= answersPerFree * this.#plan.free
    if (trouble.spacedOut + trouble.early > 0 && (isOver || !trouble.hasCued)) {
      trouble.hasCued = true
      this.#cues?.give()
    }
    if (isOver) this.#trouble = undefined
  }

  /** A client's own timeout looks like any other error, so the nodes have to show that it leaves sessions behind. */
  #mayHaveLeftSession({ phase, error }: Outcome, tookMs: number): boolean {
    if (error?.startsWith('timeout')) return true
    return phase === 'info' && tookMs >= leastOwnTimeoutMs && this.#cues?.areSessionsPilingUp() === true
  }

  #gapMs({ spacedOut }: Trouble): number {
    const { firstGapMs, steadyGapMs, steadyAttempts } = this.#plan
    const steadyMs = Math.min(steadyGapMs, firstGapMs * growth.slow ** spacedOut)
    return steadyMs * growth.fast ** Math.max(0, spacedOut - steadyAttempts)
  }

  /** When a cue or a limit calls for the next attempt. After a cue, the gaps grow again from a short one. */
  #cuedAt(began: number, { early }: Trouble, cues: Cues): number {
    const lastSent = this.#lastSent
    const { firstGapMs, limits } = this.#plan
    const { lastAt, stepAt, limits: values } = cues.read()
    const cueAt = early < mostEarly ? Math.max(lastAt, stepAt) : lastAt
    if (cueAt > lastSent) return cueAt
    const gapMs = cueAt > began ? Math.max(afterCueMs, firstGapMs, (lastSent - cueAt) / 2) : Infinity
    const marks = limits.flatMap(name => aroundLimitMs.map(ms => began + (values[name] ?? Infinity) + ms))
    return Math.min(lastSent + gapMs, ...marks.filter(mark => mark > lastSent))
  }
}
