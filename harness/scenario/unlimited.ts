// Finds the checks that would judge an outage without a limit. No run starts with one, but stored runs may have them.
import type { ScenarioHead } from '../history/frames.ts'
import { storedId } from '../history/stored-ids.ts'
import { nobodyStates } from './scenario.ts'

type Limits = Pick<NonNullable<ScenarioHead['begin']>, 'bounds' | 'boundSources'>

export function checksWithoutLimit({ bounds = {}, boundSources = {} }: Limits = {}): string[] {
  const isUnstated = (name: string): boolean => boundSources[name]?.startsWith(nobodyStates) ?? false
  const limitsOutage = bounds.outageMs !== undefined && !isUnstated('outageMs')
  return [
    ...(isUnstated('outageMs') ? [storedId('check', 'outage-within-limit')] : []),
    // Without a limit of their own, writes have the outage limit.
    ...(isUnstated('writeStallMs') && !limitsOutage ? [storedId('check', 'write-stall-within-limit')] : []),
  ]
}
