// All waiting by polling: `eventually` waits for a condition to become true, and `always` checks that it stays true.
// Both log what they observe, and can be aborted.
import { textOf } from '../text/error-text.ts'
import { setTimeout as pause } from 'node:timers/promises'
import { AccessError } from '../access.ts'
import { repairLines } from '../repair-text.ts'
import { Unreadable } from '../unreadable.ts'
import { milliseconds, sayDuration, sayMs, type Duration } from './duration.ts'
import { either, limited } from './deadline.ts'
import { currentTape, isReplaying } from '../tape.ts'

/** The result of one poll: the value, whether it meets the condition, and a description for the report. */
export type PollResult<T> = {
  value: T
  satisfied: boolean
  observed: string
  /** no later poll could make up for this one, so `eventually` fails now */
  final?: boolean
  /** @internal the expected facts that are listed under `notChecked`, and were not compared */
  leftOut?: Unreadable[]
}

export interface WaitOptions {
  /** aborts the wait, which then rejects with the signal's reason */
  signal: AbortSignal
  /** the interval between polls; default: 50 ms */
  every?: Duration
  /** resolves when the state may have changed, which triggers the next poll immediately */
  changed?: (signal: AbortSignal) => Promise<void>
}

/** A run of equal poll results, with its start and end in ms since the wait began. */
export type PollEntry = { fromMs: number; toMs: number; observed: string }

/** A condition did not become true, or did not stay true. The message lists the observations over time. */
export class NotObserved extends Error {
  override name = 'NotObserved'
  readonly observations: PollEntry[]
  /** set if the last poll failed because of Haywire's own access, which says nothing about the product */
  readonly blind: AccessError | undefined
  /** the last poll threw, for example because a page did not load or an answer could not be parsed */
  readonly unseen: boolean

  constructor(message: string, observations: PollEntry[], error: unknown) {
    const repair = error instanceof Unreadable ? repairLines([error, ...error.others]) : []
    super([message, describe(observations), ...repair].join('\n'), { cause: error })
    this.observations = observations
    this.unseen = error !== undefined
    this.blind =
      error instanceof AccessError && ['timeout', 'broken', 'host-changed'].includes(error.kind) ? error : undefined
  }
}

/**
 * Polls until the condition holds, and rejects with `NotObserved` after `within`. If a poll throws, the error is logged
 * and polling continues.
 *
 * With `pollWithin`, each poll has that timeout and is not aborted at `within`. A slow poll, such as one that logs in
 * and navigates, may return a stale state, so one more poll begins after `within`.
 */
export async function eventually<T>(
  what: string,
  observe: (signal: AbortSignal) => Promise<PollResult<T>>,
  { within, pollWithin, signal, every = '50ms', changed }: WaitOptions & { within: Duration; pollWithin?: Duration },
): Promise<{ value: T; tookMs: number; observed: string }> {
  const limitMs = milliseconds(within)
  const started = performance.now()
  const log = new PollLog(started)
  using limit = limited(limitMs, signal)
  const everyMs = milliseconds(every)
  let lastError: unknown
  // Check both, as a timer may fire slightly early. A poll with an aborted signal would hang.
  const isOver = (): boolean => limit.expired || performance.now() - started >= limitMs
  for (;;) {
    const beganAfterLimit = isOver()
    using own = pollWithin && limited(milliseconds(pollWithin), signal)
    const position = currentTape()?.position
    const found = await attempt(observe, (own ?? limit).signal)
    signal.throwIfAborted()
    const tookMs = performance.now() - started
    const isLast = own ? beganAfterLimit : isOver()
    const late = found.satisfied && isLast && !own
    // Ignore a poll that the timeout or the test host aborted, unless there is no other, or it alone can decide.
    const brokenOff = found.error !== undefined && ((!own && limit.expired) || byThisHost(found.error))
    if (!brokenOff || log.entries.length === 0 || (own && isLast)) {
      log.saw(late ? `${found.observed}, too late` : found.observed)
      lastError = found.error
    }
    if (found.satisfied && !late) return { value: found.value as T, tookMs, observed: found.observed }
    if (found.final) throw new NotObserved(`gave up after ${sayMs(tookMs)}: ${what}`, log.entries, found.error)
    // A replay has nothing to wait for once its answers repeat.
    const isSpent = isReplaying() && position === currentTape()?.position
    if (isLast || isSpent) throw new NotObserved(`not within ${sayDuration(within)}: ${what}`, log.entries, lastError)
    if (!isReplaying()) await nextPoll(everyMs, limit.signal, changed)
    signal.throwIfAborted()
  }
}

/** Polls once, and rejects with `NotObserved` unless the condition holds. */
export async function observeOnce<T>(
  what: string,
  observe: (signal: AbortSignal) => Promise<PollResult<T>>,
  signal: AbortSignal,
): Promise<{ value: T; tookMs: number; observed: string }> {
  const started = performance.now()
  const found = await attempt(observe, signal)
  signal.throwIfAborted()
  const tookMs = performance.now() - started
  if (found.satisfied) return { value: found.value as T, tookMs, observed: found.observed }
  const outcome = found.error === undefined ? 'not as expected' : 'no result'
  throw new NotObserved(
    `${what.replaceAll('\n', '; ')}: ${outcome}`,
    [{ fromMs: 0, toMs: tookMs, observed: found.observed }],
    found.error,
  )
}

/** Polls for the duration `for`, and rejects with `NotObserved` as soon as the condition does not hold. */
export async function always<T>(
  what: string,
  observe: (signal: AbortSignal) => Promise<PollResult<T>>,
  { for: duration, signal, every = '50ms' }: WaitOptions & { for: Duration },
): Promise<{ value: T; tookMs: number; observed: string }> {
  const lengthMs = milliseconds(duration)
  const started = performance.now()
  const log = new PollLog(started)
  for (;;) {
    const found = await attempt(observe, signal)
    signal.throwIfAborted()
    log.saw(found.observed)
    const tookMs = performance.now() - started
    if (!found.satisfied)
      throw new NotObserved(
        `not true for ${sayDuration(duration)}, failed after ${sayMs(tookMs)}: ${what}`,
        log.entries,
        found.error,
      )
    if (tookMs >= lengthMs) return { value: found.value as T, tookMs, observed: found.observed }
    await nextPoll(milliseconds(every), signal, undefined)
  }
}

async function attempt<T>(
  observe: (signal: AbortSignal) => Promise<PollResult<T>>,
  signal: AbortSignal,
): Promise<Omit<PollResult<T>, 'value'> & { value?: T; error?: unknown }> {
  try {
    return await observe(signal)
  } catch (error) {
    return {
      satisfied: false,
      observed: `could not check: ${textOf(error)}`,
      error,
      final: error instanceof Unreadable && error.isLeftOut,
    }
  }
}

function byThisHost(error: unknown): boolean {
  return error instanceof AccessError && error.kind === 'host-changed'
}

async function nextPoll(everyMs: number, signal: AbortSignal, changed: WaitOptions['changed']): Promise<void> {
  if (!changed) return pause(everyMs, undefined, { signal }).catch(() => undefined)
  const over = new AbortController()
  using until = either(signal, over.signal)
  const woken = [pause(everyMs, undefined, { signal: until.signal }), changed(until.signal)].map(wait =>
    wait.catch(() => undefined),
  )
  await Promise.race(woken)
  // Without a reason, each poll would pay for a stack trace.
  over.abort('woken')
}

class PollLog {
  readonly entries: PollEntry[] = []
  readonly #started: number

  constructor(started: number) {
    this.#started = started
  }

  saw(observed: string): void {
    const atMs = performance.now() - this.#started
    const last = this.entries.at(-1)
    if (last?.observed === observed) last.toMs = atMs
    else this.entries.push({ fromMs: atMs, toMs: atMs, observed })
  }
}

const shownObservations = 12

function describe(observations: PollEntry[]): string {
  const left = observations.length - shownObservations
  const lines = observations
    .slice(-shownObservations)
    .map(({ fromMs, toMs, observed }) =>
      isReplaying() ? `  ${observed}` : `  ${sayMs(fromMs)} – ${sayMs(toMs)}: ${observed}`,
    )
  return [...(left > 0 ? [`  (${left} earlier observations omitted)`] : []), ...lines].join('\n')
}
