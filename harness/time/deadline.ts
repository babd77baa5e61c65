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
  return {
    signal: joined.signal,
    get expired() {
      return expired
    },
    stopClock() {
      clearTimeout(timer)
      leftMs -= performance.now() - since
      return {
        [Symbol.dispose]() {
          if (joined.signal.aborted) return
          since = performance.now()
          timer = setTimeout(end, leftMs)
        },
      }
    },
    [Symbol.dispose]() {
      clearTimeout(timer)
      joined[Symbol.dispose]()
    },
  }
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
