// Keeps scenarios working that use the names of earlier releases.
import type { Bound, Scenario } from '../scenario.ts'

/** How a product's scenario names its own checks and limits. */
export interface ChecksAndLimits {
  /** The ids of the checks that judge it, in addition to the product's usual ones. */
  checks?: string[]
  /** Its own limits, by name. A target file may override them. */
  limits?: Record<string, Bound>
  /** The earlier name of `checks`. */
  promises?: string[]
  /** The earlier name of `limits`. */
  bounds?: Record<string, Bound>
}

/** The options from which a product's scenario function makes these fields of a scenario. */
export type OptionsFor<Fields> = Omit<Fields, 'promises' | 'bounds'> & ChecksAndLimits

/** Turns options into the fields of a scenario, whichever of the two names they use. */
export function fieldsOf<Options extends ChecksAndLimits>({
  checks = [],
  limits,
  promises = [],
  bounds,
  ...rest
}: Options): Omit<Options, keyof ChecksAndLimits> & Pick<Scenario, 'promises' | 'bounds'> {
  return { ...rest, promises: [...promises, ...checks], bounds: { ...bounds, ...limits } }
}
