// What a run must know about the keys that came from presets.
import type { LimitValues } from '../../../harness/history/history.ts'
import { interruptionLimits } from '../../../harness/scenario/preset-limits.ts'
import type { Target } from '../../../harness/target/target.ts'
import type { Content } from '../../input/content.ts'
import { valueAt } from '../../input/mistakes.ts'
import type { Chain } from './chain.ts'
import type { Merged } from './unusable.ts'

const clientKeys = [
  ['onThisHost', 'write'],
  ['onThisHost', 'inImage'],
  ['workload', 'module'],
]

export function inheritedIn(merged: Merged, chain: Chain): Pick<Target, 'presetLimits' | 'storesData' | 'untested'> {
  const { untested = [] } = merged
  const presetLimits = presetLimitsIn(merged, chain)
  const storesData = clientKeys.some(key => valueAt(merged.value, key) !== undefined && merged.fileOf?.(key))
  return {
    ...(Object.keys(presetLimits).length > 0 && { presetLimits }),
    ...(storesData && { storesData }),
    ...(untested.length > 0 && { untested }),
  }
}

/** A file that sets `outage` over the limits of the preset that it extends speaks for the user. */
function presetLimitsIn(merged: Content, chain: Chain): LimitValues {
  const limits: LimitValues = Object(valueAt(merged.value, ['bounds']))
  const depthOf = (name: string): number => chain.findIndex(({ path }) => path === merged.fileOf?.(['bounds', name]))
  const isOutageOwn = interruptionLimits.some(name => name in limits && depthOf(name) > depthOf('outageMs'))
  return Object.fromEntries(
    Object.entries(limits).filter(([name]) => depthOf(name) > 0 && !(name === 'outageMs' && isOutageOwn)),
  )
}
