// Converts between durations with a unit, such as '30s', and milliseconds.

/** A length of time with its unit, such as `'500ms'`, `'30s'` or `'2min'`. */
export type Duration = `${number}${'ms' | 's' | 'min'}`

const unitMs = { ms: 1, s: 1000, min: 60_000 } as const

/** The longest duration accepted: 24 days. Node's timers fire immediately if set to more than 24.8 days. */
export const longestMs = 24 * 24 * 60 * 60_000
export const tooLong = 'must be at most 24 days'

/** Converts `'250ms'`, `'1.5s'` or `'2min'` to milliseconds. Throws a RangeError for any other format. */
export function milliseconds(duration: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|min)$/.exec(duration)
  if (!match)
    throw new RangeError(`not a duration: ${JSON.stringify(duration)}; write it like '250ms', '30s' or '2min'`)
  return Number(match[1]) * unitMs[match[2] as keyof typeof unitMs]
}

/** Formats milliseconds for display: `1500` → `'1.5 s'`, `12` → `'12 ms'`. */
export function sayMs(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`
  return `${Number((ms / 1000).toFixed(ms < 100_000 ? 2 : 1))} s`
}

/** The longer of a default duration and a target's own limit. */
export function atLeast(usual: Duration, ownMs: number): Duration {
  if (milliseconds(usual) >= ownMs) return usual
  return ownMs % 1000 === 0 ? `${ownMs / 1000}s` : `${ownMs}ms`
}
