// Converts between durations with a unit, such as '30s', and milliseconds.
import { parseAmount } from '../units.ts'

/** A length of time with its unit, such as `'500ms'`, `'30s'` or `'1h'`. */
export type Duration = `${number}${'ms' | 's' | 'min' | 'h' | 'd'}`

/** The longest duration accepted: 24 days. Node's timers fire immediately if set to more than 24.8 days. */
export const longestMs = 24 * 24 * 60 * 60_000
export const tooLong = 'must be at most 24 days'

/** Converts a duration, written as in a target file, to milliseconds. Throws a RangeError for anything else. */
export function milliseconds(duration: string): number {
  // Scenarios run without a type check, so this may be a number.
  const ms = typeof duration === 'string' ? parseAmount(duration, 'ms') : undefined
  if (ms === undefined)
    throw new RangeError(`not a duration: ${JSON.stringify(duration)}; write it like '250ms', '30s' or '2min'`)
  return ms
}

/** Formats milliseconds for display: `1500` → `'1.5 s'`, `12` → `'12 ms'`. */
export function sayMs(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`
  return `${Number((ms / 1000).toFixed(ms < 100_000 ? 2 : 1))} s`
}

/** Formats milliseconds as seconds with a fixed number of decimals: `1500, 2` → `'1.50 s'`. */
export function saySeconds(ms: number, decimals: number): string {
  return `${(ms / 1000).toFixed(decimals)} s`
}

/** A duration as its author wrote it, unless it has more milliseconds than people read: `157000ms` is `2min 37s`. */
export function sayDuration(duration: string): string {
  if (!/^\d{4,}(\.\d+)?ms$/.test(duration)) return duration
  const tenths = Math.round(milliseconds(duration) / 100)
  if (tenths < 1200) return `${tenths / 10}s`
  const seconds = Math.round(tenths / 10)
  return `${Math.floor(seconds / 60)}min${seconds % 60 === 0 ? '' : ` ${seconds % 60}s`}`
}

/** The longer of a default duration and a target's own limit. */
export function atLeast(usual: Duration, ownMs: number): Duration {
  if (milliseconds(usual) >= ownMs) return usual
  return ownMs % 1000 === 0 ? `${ownMs / 1000}s` : `${ownMs}ms`
}
