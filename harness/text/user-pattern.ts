// Limits the time of a user's regular expression, XPath or JSONPath. While one runs, its process can do nothing else:
// no timeout fires, no probe samples, and no fault is healed.
import { createContext, Script } from 'node:vm'
import { AccessError } from '../access-error.ts'

/** An assertion that ends with it is unknown. */
export class SlowPattern extends AccessError {
  constructor(written: string) {
    super('broken', `the pattern \`${written}\` takes too long on this text: simplify it, as (a+)+ to a+`)
  }
}

/** A regular expression that a user wrote. Each way to match it throws `SlowPattern` instead of taking long. */
export class UserPattern extends RegExp {
  readonly #mostSteps = mostStepsOf(this.source)

  override exec(text: string): RegExpExecArray | null {
    return inTime(this.source, () => super.exec(text), this.#mostSteps(text.length) < quickSteps)
  }

  override [Symbol.matchAll](text: string): RegExpStringIterator<RegExpExecArray> {
    return inTime(this.source, () => [...new RegExp(this)[Symbol.matchAll](text)]).values()
  }
}

/** Throws `SlowPattern` once a selector has used up its time. `work` is stopped anywhere, so it must change nothing. */
export function inTime<T>(written: string, work: () => T, isQuick = false): T {
  if (spentMs.size === 0) queueMicrotask(() => spentMs.clear())
  const before = spentMs.get(written) ?? 0
  const timed = (): T => {
    const started = cpuMs()
    const result = work()
    spentMs.set(written, before + cpuMs() - started)
    return result
  }
  const leftMs = Math.ceil((slow.has(written) ? limitMs.again : limitMs.first) - before)
  if (leftMs <= 0) throw asSlow(written)
  if (isQuick) return timed()
  const began = cpuMs()
  for (;;)
    try {
      return call.runInContext(Object.assign(context, { timed }), { timeout: leftMs })
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
      // On a busy host, the time can pass without the pattern having had a CPU.
      if (cpuMs() - began >= leastCpuMs) throw asSlow(written)
    }
}

/** The result of `work`, or else that of `instead`. */
export function unlessSlow<T>(work: () => T, instead: (why: string) => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof SlowPattern) return instead(error.message)
    throw error
  }
}

/** Polls and probes repeat a slow pattern many times a second. On another text, it may be quick again. */
const limitMs = { first: 2000, again: 25 }
/** A pattern that has had less is not slow, however long it has waited. */
const leastCpuMs = 10
const slow = new Set<string>()
/** CPU time by pattern, since the process last did something else. Many lines may each stay below the limit. */
const spentMs = new Map<string, number>()

const [call, context] = [new Script('timed()'), createContext()]

/** Fewer steps take some milliseconds at worst. They need no timeout, which starts a thread for each match. */
const quickSteps = 1e7

function asSlow(written: string): SlowPattern {
  slow.add(written)
  return new SlowPattern(written)
}

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** An upper bound for a text of some length: every start, with every length of each repetition, in every branch. */
function mostStepsOf(source: string): (length: number) => number {
  const signs = source.replaceAll(/\\[1-9k]/g, '*').replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]|(?<=\()\?/gs, 'a')
  if (/\)[*+{]/.test(signs)) return () => Infinity
  const count = (sign: RegExp): number => signs.match(sign)?.length ?? 0
  const branches = 2 ** count(/\?/g) * (count(/\|/g) + 1) ** (count(/\(/g) + 1)
  const repetitions = count(/[*+{]/g)
  return length => branches * (length + 1) ** (repetitions + 1)
}
