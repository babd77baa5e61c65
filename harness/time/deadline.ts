// Time limits that are kept. Node from 24.16 on may lose what AbortSignal.any() and AbortSignal.timeout() give to the
// garbage collector before it aborts (nodejs/node issues 57736 and 65995): a wait that nothing ends. These are held by
// a timer and by listeners until they are released.
import { longestMs, sayMs } from './duration.ts'

export interface Deadline extends Disposable {
  readonly signal: AbortSignal
  /** whether the time ended it */
  readonly expired: boolean
  /** Its time stands still until that is released. */
  stopClock(): Disposable
}

/** Aborts after that many ms with a TimeoutError, or with the first of the signals, for its reason. */
export function limited(ms: number, ...signals: (AbortSignal | undefined)[]): Deadline {
  const joined = joinedSignals(signals)
  // Sums of a target's bounds, and what is in proportion to them, may be longer than a timer can be.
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

/** Aborts with the first of the signals, for its reason. */
export function either(...signals: (AbortSignal | undefined)[]): Disposable & { readonly signal: AbortSignal } {
  return joinedSignals(signals)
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
