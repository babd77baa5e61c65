// Adapts the `any/` scenarios to ZStack. The primary is the node that runs the management VM.
import { message } from '../../message.ts'
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum, type DisruptionFacts } from '../../scenario/disruption.ts'
import { withOwnUpgrades } from '../shared/rolling-upgrade.ts'
import type { ChecksAndLimits } from '../../scenario/released-names.ts'
import {
  hasSurvivors,
  never,
  primaryStays,
  ruleFor,
  servesCleanly,
  standardChecks,
  survivorsOfNodeLossOnly,
  type Rules,
} from '../shared/standard-checks.ts'
import { afterLinkFlaps, letGo, outageWithoutMajority, recoveryGap } from './limits.ts'
import { zstackChecks } from './checks/index.ts'
import { zstackScenario, type ZstackScenario } from './scenario.ts'

const differences: Rules = {
  ...survivorsOfNodeLossOnly,
  'lost-nodes-are-told': facts => facts.failure === 'node-loss' && hasSurvivors({ ...facts, duringUpgrade: false }),
  'minority-holds-nothing': never,
  ...ruleFor(
    ['one-start-for-each-fault', 'what-runs-answers'],
    facts => servesCleanly(facts) && facts.failure !== 'blips',
  ),
  ...ruleFor(
    ['no-read-refused-in-service', 'no-write-refused-in-service', 'console-answers-in-time'],
    facts => servesCleanly(facts) && facts.failure !== 'blips' && facts.failure !== 'partition',
  ),
}

/** The limits that differ from those of a failover. */
function limitsFor(facts: DisruptionFacts): ChecksAndLimits['limits'] {
  if (facts.failure === 'blips') return { outageMs: afterLinkFlaps }
  if (primaryStays(facts)) return { outageMs: recoveryGap }
  if (facts.failure === 'overlapping') return { outageMs: outageWithoutMajority, letGoMs: letGo }
  return losesQuorum(facts) ? { outageMs: outageWithoutMajority } : {}
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): ZstackScenario | undefined {
  // The nodes hold no database: the management VM keeps it on the shared volume.
  if (facts.failure === 'disk-full') return undefined
  // A frozen node resumes with its copy of the VM, until it fences itself.
  const limits = { ...limitsFor(facts), ...(needs.includes('freezer') && { letGoMs: letGo }) }
  const judged = { checks: [...standardChecks(facts, zstackChecks, differences), ...checks], limits }
  return zstackScenario(id, { title, needs, ...judged, limit: '10min' }, zstack => {
    const { cluster, story, timeouts } = zstack
    return body(
      withOwnUpgrades({
        cluster,
        story,
        detectionTime: timeouts.told,
        primary: () => zstack.primary(),
        async expectServed(by) {
          const [asked] = by
          if (asked) await zstack.expectRuns({ among: by, by: asked })
          await zstack.expectAcknowledged(message('step.zones-acknowledged', 'the VM accepts new zones'))
        },
        expectPrimaryStays: primary => zstack.expectStaysOn(primary, { for: timeouts.takenOver }),
        async expectHealthy() {
          await zstack.expectSteady({ within: timeouts.hosts })
          await zstack.expectHostsConnected({ within: timeouts.hosts })
        },
      }),
    )
  })
}
