// The user's outage limit takes precedence over the interruptions that a preset allows.
import type { Target } from '../target/target.ts'

export type LayeredLimits = Pick<Target, 'bounds' | 'presetLimits'>

/** Each allows a time in which clients are not served. */
export const interruptionLimits = ['writeStallMs', 'readGapMs', 'recoveryGapMs']

/** The user's outage limit, if it takes precedence over this limit of a preset. */
export function outageOver(name: string, { bounds, presetLimits = {} }: LayeredLimits): number | undefined {
  const yields = interruptionLimits.includes(name) && name in presetLimits && !('outageMs' in presetLimits)
  return yields ? bounds.outageMs : undefined
}

/** A limit that the user has changed in a copy of a target is no longer the preset's. */
export function withoutChangedLimits<T extends LayeredLimits>(target: T): T {
  if (!target.presetLimits) return target
  const unchanged = Object.entries(target.presetLimits).filter(([name, limit]) => target.bounds[name] === limit)
  return { ...target, presetLimits: Object.fromEntries(unchanged) }
}
