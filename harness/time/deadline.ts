// Reliable timeouts and combined abort signals. Since 24.16, Node may garbage-collect the signals of AbortSignal.any()
// and AbortSignal.timeout() before they abort, so that a wait never ends (nodejs/node#57736 and #65995). The signals
// here are held by a timer and by listeners until they are disposed.
import { longestMs, sayMs } from './duration.ts'

export interface Deadline extends Disposable {
  readonly signal: AbortSignal
  /** true if the time ran out */
  readonly expired: boolean
  /** Pauses the countdown until the returned value is disposed. */
  stopClock(): Disposable
}

const deadlines = new WeakMap<AbortSignal, Deadline>()
const sourcesOf = new WeakMap<AbortSignal, AbortSignal[]>()

/** A signal that aborts after `ms` with a TimeoutError, or as soon as one of `signals` does, with its reason. */
export function limited(ms: number, ...signals: (AbortSignal | undefined)[]): Deadline {
  const joined = joinedSignals(signals)
  // A timeout derived from a target's limits may exceed the maximum of Node's timers.
  const length = Math.min(ms, longestMs)
  let expired = false
  const end = (): void => {
    expired = true
    joined.abort(new DOMException(`not within ${sayMs(length)}`, 'TimeoutError'))
  }
  let leftMs = length
  let since = performance.now()
  let timer = setTimeout(end, length)
  let stops = 0
  const deadline: Deadline = {
    signal: joined.signal,
    get expired() {
      return expired
    },
    stopClock() {
      clearTimeout(timer)
      if (stops === 0) leftMs -= performance.now() - since
      stops += 1
      return {
        [Symbol.dispose]() {
          stops -= 1
          if (stops > 0 || joined.signal.aborted || !deadlines.has(joined.signal)) return
          since = performance.now()
          timer = setTimeout(end, Math.max(0, leftMs))
        },
      }
    },
    [Symbol.dispose]() {
      clearTimeout(timer)
      deadlines.delete(joined.signal)
      joined[Symbol.dispose]()
    },
  }
  deadlines.set(joined.signal, deadline)
  return deadline
}

/** Pauses every countdown that can abort one of these signals, until the returned value is disposed. */
export function stopClocks(...signals: AbortSignal[]): Disposable {
  const stops = signals.flatMap(signal => [
    deadlines.get(signal)?.stopClock(),
    stopClocks(...(sourcesOf.get(signal) ?? [])),
  ])
  return { [Symbol.dispose]: () => stops.forEach(stop => stop?.[Symbol.dispose]()) }
}

/** A signal that aborts as soon as one of `signals` does, with its reason. */
export function either(...signals: (AbortSignal | undefined)[]): Disposable & { readonly signal: AbortSignal } {
  return joinedSignals(signals)
}

/** Rejects with the signal's reason as soon as it aborts. Race it with work that ignores the signal. */
export function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const end = (): void => reject(signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason)))
    if (signal.aborted) end()
    else signal.addEventListener('abort', end, { once: true })
  })
}

function joinedSignals(
  signals: (AbortSignal | undefined)[],
): Disposable & { signal: AbortSignal; abort(reason: unknown): void } {
  const controller = new AbortController()
  const sources = signals.filter(signal => signal !== undefined)
  sourcesOf.set(controller.signal, sources)
  const listeners = sources.map(source => ({ source, follow: () => controller.abort(source.reason) }))
  const release = (): void => {
    for (const { source, follow } of listeners) source.removeEventListener('abort', follow)
  }
  for (const { source, follow } of listeners) {
    if (source.aborted) follow()
    else source.addEventListener('abort', follow, { once: true })
  }
  return { signal: controller.signal, abort: reason => controller.abort(reason), [Symbol.dispose]: release }
}
