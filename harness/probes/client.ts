// What the probes of all protocols share: a client that sends one request, and the sample that records its outcome.
import type { HttpAnswer, Reply } from '../endpoints/endpoint.ts'
import { now, type RunClock } from '../time/clock.ts'
import { rounded, type Emit } from './samples.ts'
import type { Tick } from './schedule.ts'

/**
 * How long a server may take to answer after accepting the connection. About 10 ms is normal, but a busy host slows
 * healthy servers down, and the checks must be able to tell a late answer from none.
 */
export const answerMs = 5000

export type RequestOutcome = { value: HttpAnswer | Reply } | { error: string }

/** Sends one request. Never rejects; undefined if the attempt says nothing about the endpoint. */
export type Ask = () => Promise<RequestOutcome | undefined>

/** A client that keeps its connection open between requests, and sends one request at a time. */
export interface KeptClient {
  ask: Ask
  close(): void
}

/** Begins one attempt; `settled` is called once its sample has been emitted. */
export type Sampler = (tick: Tick, settled?: () => void) => void

export interface Recording {
  clock: RunClock
  emit: Emit
}

export function samplerFor(ask: Ask, probe: string, node: string | undefined, { clock, emit }: Recording): Sampler {
  const who = { probe, ...(node === undefined ? {} : { node }), from: 'harness' }
  return ({ t, slipMs }, settled) =>
    void ask().then(outcome => {
      if (outcome) emit({ t, ...who, tookMs: rounded(now(clock) - t), slipMs: rounded(slipMs), ...outcome })
      settled?.()
    })
}

export const replied: RequestOutcome = { value: { replied: true } }

export function wrongReply(wrong: string): RequestOutcome {
  return { value: { replied: true, wrong } }
}
