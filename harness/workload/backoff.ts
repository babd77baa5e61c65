// Spaces out the attempts of clients that get no answer. A server that waits for a standby or a majority keeps the
// session of each client that gave up, so attempts at the usual rate would use up its connections. They cannot stop
// altogether, because a lost server is just as silent, and only a new attempt finds its successor.
import { now, type RunClock } from '../time/clock.ts'
import type { Cues } from './cues.ts'

export interface BackoffPlan {
  /** the unanswered attempts that are made at the usual rate, if one of them has timed out */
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
/** Behind a load balancer, only a run of this many answers shows that no attempt reaches a blocked server. */
const enoughAnswers = 32

/** The attempts since the last answer, or for as long as sessions have been piling up. */
interface Silence {
  /** undefined if an answer has come since the last attempt */
  began: number | undefined
  lastSent: number
  sent: number
  /** those that waited for their whole gap, and those that a cue or a limit brought forward */
  spacedOut: number
  early: number
  hasTimedOut: boolean
}

export class Backoff {
  readonly #plan: BackoffPlan
  readonly #clock: RunClock
  readonly #cues: Cues | undefined
  #silence: Silence | undefined
  /** since the last attempt that was given up */
  #answers = Infinity

  /** Without `cues`, nothing is held back. */
  constructor(plan: BackoffPlan, clock: RunClock, cues: Cues | undefined) {
    this.#plan = plan
    this.#clock = clock
    this.#cues = cues
  }

  /** Undefined if the client has to skip this attempt. */
  take(): Turn | undefined {
    const t = now(this.#clock)
    this.#silence ??= { began: undefined, lastSent: t, sent: 0, spacedOut: 0, early: 0, hasTimedOut: false }
    const silence = this.#silence
    const { began } = silence
    const isSpaced = (silence.hasTimedOut && silence.sent >= this.#plan.free) || this.#isPilingUp()
    const cues = isSpaced && began !== undefined ? this.#cues : undefined
    const heldBackMs = Math.round(t - silence.lastSent)
    if (cues) {
      if (heldBackMs >= this.#gapMs(silence)) silence.spacedOut += 1
      else if (t >= this.#cuedAt(silence, cues)) silence.early += 1
      else return undefined
    }
    Object.assign(silence, { began: began ?? t, lastSent: t, sent: silence.sent + 1 })
    return { ...(cues && { heldBackMs }), ended: outcome => this.#ended(silence, outcome, now(this.#clock) - t) }
  }

  #ended(silence: Silence, { phase, error }: Outcome, tookMs: number): void {
    const hasTimedOut = error?.startsWith('timeout') === true
    // A client's own timeout looks like any other error, so the nodes have to show that it leaves sessions behind.
    const mayHaveGivenUp = hasTimedOut || (phase === 'info' && tookMs >= leastOwnTimeoutMs)
    this.#answers = mayHaveGivenUp ? 0 : this.#answers + 1
    const isPilingUp = this.#isPilingUp()
    if (hasTimedOut) silence.hasTimedOut = true
    else if (!isPilingUp) {
      if (this.#silence?.spacedOut || this.#silence?.early) this.#cues?.give()
      this.#silence = undefined
    } else if (this.#silence && !mayHaveGivenUp) this.#silence.began = undefined
  }

  #isPilingUp(): boolean {
    return this.#answers < enoughAnswers && this.#cues?.areSessionsPilingUp() === true
  }

  #gapMs({ spacedOut }: Silence): number {
    const { firstGapMs, steadyGapMs, steadyAttempts } = this.#plan
    const steadyMs = Math.min(steadyGapMs, firstGapMs * growth.slow ** spacedOut)
    return steadyMs * growth.fast ** Math.max(0, spacedOut - steadyAttempts)
  }

  /** When a cue or a limit calls for the next attempt. After a cue, the gaps grow again from a short one. */
  #cuedAt({ began = Infinity, lastSent, early }: Silence, cues: Cues): number {
    const { firstGapMs, limits } = this.#plan
    const { lastAt, stepAt, limits: values } = cues.read()
    const cueAt = early < mostEarly ? Math.max(lastAt, stepAt) : lastAt
    if (cueAt > lastSent) return cueAt
    const gapMs = cueAt > began ? Math.max(afterCueMs, firstGapMs, (lastSent - cueAt) / 2) : Infinity
    const marks = limits.flatMap(name => aroundLimitMs.map(ms => began + (values[name] ?? Infinity) + ms))
    return Math.min(lastSent + gapMs, ...marks.filter(mark => mark > lastSent))
  }
}
