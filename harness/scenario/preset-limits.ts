// The user's outage limit takes precedence over the interruptions that a preset allows.
import type { LimitValues } from '../history/history.ts'
import type { Target } from '../target/target.ts'

export type LayeredLimits = Pick<Target, 'bounds' | 'presetLimits'>

/** Each allows a time in which clients are not served. */
export const interruptionLimits = ['writeStallMs', 'readGapMs', 'recoveryGapMs']

/** The user's outage limit, if it takes precedence over this limit of a preset. */
export function outageOver(name: string, { bounds, presetLimits = {} }: LayeredLimits): number | undefined {
  const yields = interruptionLimits.includes(name) && name in presetLimits && !('outageMs' in presetLimits)
  return yields ? bounds.outageMs : undefined
}

/** For a file that has no `extends`, in which a preset's limits would count as the user's. */
export function cappedLimits(target: LayeredLimits): LimitValues {
  return Object.fromEntries(
    Object.entries(target.bounds).map(([name, limit]) => [name, Math.min(limit, outageOver(name, target) ?? limit)]),
  )
}
