// Adapts the `any/` scenarios to ZStack. The primary is the node that runs the management VM.
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum, type DisruptionFacts } from '../../scenario/disruption.ts'
import { stated } from '../../scenario/scenario.ts'
import { afterLinkFlaps, letGo, outageWithoutMajority, recoveryGap } from './limits.ts'
import { zstackChecks } from './checks/index.ts'
import { withDefaults, type ZstackScenario } from './scenario.ts'
import { driverOf } from './driver.ts'
import { checksJudging, primaryStays } from '../../checks/rules.ts'

/** The limits that differ from those of a failover. */
function limitsFor(facts: DisruptionFacts): ZstackScenario['bounds'] {
  // The gap follows from the length of the flaps, so it is the same on a real cluster.
  if (facts.failure === 'blips') return { outageMs: afterLinkFlaps, readGapMs: stated(afterLinkFlaps) }
  if (primaryStays(facts)) return { outageMs: recoveryGap }
  if (facts.failure === 'overlapping') return { outageMs: outageWithoutMajority, letGoMs: letGo }
  return losesQuorum(facts) ? { outageMs: outageWithoutMajority } : {}
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): ZstackScenario | undefined {
  // The nodes hold no database: the management VM keeps it on the shared volume.
  if (facts.failure === 'disk-full') return undefined
  // A frozen node resumes with its copy of the VM, until it fences itself.
  const limits = { ...limitsFor(facts), ...(needs.includes('freezer') && { letGoMs: letGo }) }
  return withDefaults({
    id,
    system: 'zstack',
    title,
    needs,
    covers: [],
    promises: [...checksJudging(facts, zstackChecks), ...checks],
    bounds: limits,
    limit: '10min',
    body: zstack => body(driverOf(zstack)),
  })
}
