// The limits that a user states for one scenario. They take precedence over those of the target file.
import type { LimitValues } from '../history/history.ts'
import { limitNames, limitUnit } from '../target/limit-names.ts'
import { parseAmount } from '../units.ts'
import { outageOver, type LayeredLimits } from './preset-limits.ts'

/** Undefined if there is no such limit, or the amount is not valid for it. */
export function statedLimit(name: string, amount: unknown): [id: string, value: number] | undefined {
  const [id] = [...limitNames].find(names => names.includes(name)) ?? []
  if (id === undefined) return undefined
  const value = typeof amount === 'string' ? parseAmount(amount, limitUnit(id)) : amount
  return typeof value === 'number' && value >= 0 && value < Infinity ? [id, value] : undefined
}

export function statedLimitsOf(written: Record<string, unknown>): LimitValues {
  return Object.fromEntries(
    Object.entries(written)
      .map(([name, amount]) => statedLimit(name, amount))
      .filter(limit => limit !== undefined),
  )
}

/** The target as the waits of this scenario see it. */
export function withStatedLimits<T extends LayeredLimits>(
  target: T,
  { statedLimits }: { statedLimits?: LimitValues | undefined },
): T {
  const stated = statedLimits ? withLimits(target, statedLimits) : target
  const writeStallMs = outageOver('writeStallMs', stated)
  return writeStallMs === undefined ? stated : { ...stated, bounds: { ...stated.bounds, writeStallMs } }
}

function withLimits<T extends LayeredLimits>(target: T, limits: LimitValues): T {
  const inherited = Object.entries(target.presetLimits ?? {}).filter(([name]) => !(name in limits))
  return {
    ...target,
    bounds: { ...target.bounds, ...limits },
    ...(target.presetLimits && { presetLimits: Object.fromEntries(inherited) }),
  }
}
