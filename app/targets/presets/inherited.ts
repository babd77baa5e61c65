// What a run must know about the keys that came from presets.
import type { LimitValues } from '../../../harness/history/history.ts'
import { interruptionLimits } from '../../../harness/scenario/preset-limits.ts'
import type { Target } from '../../../harness/target/target.ts'
import { isServiceId } from '../../../harness/target/untested.ts'
import { depthOf } from '../../input/layers.ts'
import { valueAt } from '../../input/mistakes.ts'
import { isShipped } from './shipped.ts'
import type { Merged } from './unusable.ts'

const clientKeys = [
  ['onThisHost', 'write'],
  ['onThisHost', 'inImage'],
  ['workload', 'module'],
]

export function inheritedIn(merged: Merged): Pick<Target, 'presetLimits' | 'storesData' | 'untested'> {
  const { untested = [] } = merged
  const presetLimits = presetLimitsIn(merged)
  const storesData = clientKeys.some(key => valueAt(merged.value, key) !== undefined && merged.fileOf?.(key))
  return {
    ...(Object.keys(presetLimits).length > 0 && { presetLimits }),
    ...(storesData && { storesData }),
    ...(untested.length > 0 && { untested }),
  }
}

/** A copy of a target has no `extends`, so `notApplicable` must name what was left out of its presets. */
export function asCopy<T extends Pick<Target, 'untested' | 'notApplicable'>>({
  untested = [],
  ...keys
}: T): Omit<T, 'untested'> {
  const reasons = untested.flatMap(({ id, why }) => (isServiceId(id) ? [] : [[id, why]]))
  if (reasons.length === 0) return keys
  return { ...keys, notApplicable: { ...Object.fromEntries(reasons), ...keys.notApplicable } }
}

/** Whether a copy may have this id in `notApplicable`. That cannot turn off an endpoint or a precondition. */
export function isLeftOut(id: string, target: Target): boolean {
  const [, kind, name = ''] = /^(endpoint|health|precondition|key)\/(.+)/.exec(id) ?? []
  return kind !== undefined && valueAt(target, [kind === 'endpoint' ? 'doors' : 'checks', name]) === undefined
}

/** If a user's own preset sets `outage` over the limits of the preset that it extends, that limit is the user's. */
function presetLimitsIn({ value, layers }: Merged): LimitValues {
  const limits: LimitValues = Object(valueAt(value, ['bounds']))
  const ofOutage = depthOf(['bounds', 'outageMs'], layers)
  const isOutageOwn =
    !isShipped(layers[ofOutage]?.fileOf?.([])) &&
    interruptionLimits.some(name => name in limits && depthOf(['bounds', name], layers) > ofOutage)
  return Object.fromEntries(
    Object.entries(limits).filter(
      ([name]) => depthOf(['bounds', name], layers) > 0 && !(name === 'outageMs' && isOutageOwn),
    ),
  )
}
