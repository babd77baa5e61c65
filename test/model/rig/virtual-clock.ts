// Node's clocks and timers on a time that jumps to the next timer as soon as all promises have settled.
//
// The clock of @sinonjs/fake-timers stands still between two timers, but the runner and the checks order events by
// their times. It also takes 1.7 times as long for each timer.
import timers from 'node:timers/promises'
import { replace } from './replace.ts'

const startUtcMs = Date.UTC(2027, 0, 1)
/** No real monotonic clock starts at 0. */
const uptimeMs = 1_000_000
/** Each reading takes this long, so that consecutive events have different times in the history. */
const readingMs = 0.001
/** Node settles all promises between two immediates, so one turn of its event loop can serve many timers. */
const timersPerTurn = 500

class Timer {
  at = 0
  readonly work: () => void

  constructor(work: () => void) {
    this.work = work
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }
}

export class VirtualClock {
  #ms = 0
  /** the next one last */
  readonly #timers: Timer[] = []

  /** In ms since the clock was made. */
  readonly now = (): number => this.#ms

  install(): Disposable {
    const read = (): number => uptimeMs + (this.#ms += readingMs)
    const { clearTimeout: clearReal } = globalThis
    const clear = (timer?: Timer | NodeJS.Timeout): void =>
      timer instanceof Timer ? this.#cancel(timer) : clearReal(timer)
    const stack = new DisposableStack()
    stack.use(
      replace(globalThis, {
        setTimeout: (work: (...given: unknown[]) => void, ms = 0, ...given: unknown[]) =>
          this.#start(new Timer(() => work(...given)), ms),
        setInterval: (work: () => void, ms: number) => this.#repeat(work, ms),
        clearTimeout: clear,
        clearInterval: clear,
      }),
    )
    stack.use(replace(timers, { setTimeout: pause }))
    stack.use(replace(performance, { now: read }))
    stack.use(replace(process.hrtime, { bigint: () => BigInt(Math.round(read() * 1e6)) }))
    stack.use(replace(Date, { now: () => startUtcMs + Math.floor(this.#ms) }))
    return stack
  }

  /** Lets time pass until the work has settled. The work must not wait for real I/O. */
  async run<T>(work: Promise<T>, limitMs: number): Promise<T> {
    const broken = Promise.withResolvers<never>()
    let isOver = false
    const step = (left: number): void => {
      if (isOver) return
      if (left === 1) turn()
      try {
        const timer = this.#timers.pop()
        if (!timer || timer.at > limitMs) throw new Error(`the run does not end within ${limitMs} virtual ms`)
        this.#ms = Math.max(this.#ms, timer.at)
        timer.work()
      } catch (error) {
        broken.reject(error)
      }
    }
    const turn = (): void => {
      for (let left = timersPerTurn; left > 0; left -= 1) setImmediate(step, left)
    }
    turn()
    return Promise.race([work, broken.promise]).finally(() => (isOver = true))
  }

  #start(timer: Timer, ms: number): Timer {
    // Node treats an invalid delay in the same way.
    timer.at = this.#ms + (ms >= 1 && ms < 2 ** 31 ? ms : 1)
    this.#timers.splice(this.#timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer)
    return timer
  }

  #repeat(work: () => void, ms: number): Timer {
    const timer = new Timer(() => {
      this.#start(timer, ms)
      work()
    })
    return this.#start(timer, ms)
  }

  #cancel(timer: Timer): void {
    const index = this.#timers.indexOf(timer)
    if (index >= 0) this.#timers.splice(index, 1)
  }
}

function pause<T>(ms: number, value: T, { signal }: { signal?: AbortSignal } = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort)
      resolve(value)
    }, ms)
    const abort = (): void => {
      clearTimeout(timer)
      reject(Object.assign(new Error('The operation was aborted', { cause: signal?.reason }), { name: 'AbortError' }))
    }
    if (signal?.aborted) abort()
    else signal?.addEventListener('abort', abort, { once: true })
  })
}
