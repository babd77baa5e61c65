// How a generic cluster is judged in a scenario for any cluster: by the standard checks, with no differences.
import type { Scenario } from '../../scenario/scenario.ts'
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum } from '../../scenario/disruption.ts'
import { merged } from './features.ts'
import { limits, readGap, writeGap } from './limits.ts'
import { genericChecks } from './checks/index.ts'
import { checksJudging, primaryStays } from '../../checks/rules.ts'

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): Scenario {
  return {
    id,
    system: 'described',
    title,
    covers: [],
    promises: [...checksJudging(facts, genericChecks), ...checks],
    bounds: {
      ...limits,
      ...merged(feature => feature.limits),
      ...(primaryStays(facts) && { readGapMs: readGap, writeStallMs: writeGap }),
    },
    limit: '30min',
    ...(needs.includes('wipe') && { destroys: 'for a while' }),
    // A scenario with a fault on every node, or on none, does not have to know which one is the primary.
    needs:
      losesQuorum(facts) || facts.failure === 'none'
        ? needs
        : [...needs, 'holder', ...(facts.affects === 'standby' ? (['standby'] as const) : [])],
    uses: ['workload', 'recorder'],
    body,
  }
}
