// The checks and limits that SSM On-Prem, an active/standby pair, gets in the scenarios for any cluster.
import { message } from '../../message.ts'
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum, losesThePrimary } from '../../scenario/disruption.ts'
import { withOwnUpgrades } from '../shared/rolling-upgrade.ts'
import type { ChecksAndLimits } from '../../scenario/released-names.ts'
import {
  always,
  primaryStays,
  ruleFor,
  standardChecks,
  survivorsOfNodeLossOnly,
  type Rule,
  type Rules,
} from '../shared/standard-checks.ts'
import {
  bothLost,
  convergenceOfTheFailed,
  diskRefuses,
  giveUp,
  letGo,
  outageAfterGivingUp,
  plannedOutage,
  readGap,
  takeOver,
  unplannedOutage,
  writeOutage,
  writeStall,
} from './limits.ts'
import { ssmChecks } from './checks/index.ts'
import { cardTaken, diskIsFull, guardGivesUp } from './expected-lines.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

/** The servers are a healthy pair before each fault. */
const startsAsPair: Rule = ({ failure }) => failure !== 'overlapping'
const oneServerStaysUp: Rule = facts => startsAsPair(facts) && !losesQuorum(facts)

const differences: Rules = {
  ...ruleFor(underLoad, always),
  ...survivorsOfNodeLossOnly,
  ...ruleFor(['outage-shorter-than-bound', 'recovery-interrupts-nobody'], facts => !primaryStays(facts)),
  'replication-runs-from-active-to-standby': startsAsPair,
  'views-agree': oneServerStaysUp,
  'no-automatic-failback': facts => oneServerStaysUp(facts) && facts.failure !== 'partition',
  'vip-announced-after-takeover': facts => losesThePrimary(facts) && !facts.duringUpgrade,
}

type Allowed = Pick<ChecksAndLimits, 'limits'> & Pick<SsmScenario, 'expectedLines'>

/** How long clients may wait, and which log lines the fault explains. */
function allowedFor({ facts, needs }: Pick<PortableScenario, 'facts' | 'needs'>): Allowed {
  if (primaryStays(facts)) {
    const limits = { readGapMs: readGap, writeStallMs: writeStall }
    return facts.failure === 'disk-full'
      ? { limits: { ...limits, convergenceMs: convergenceOfTheFailed }, expectedLines: diskIsFull }
      : { limits }
  }
  const bothDown = { outageMs: bothLost, writeStallMs: bothLost }
  const failover = { outageMs: unplannedOutage, writeStallMs: writeOutage }
  switch (facts.failure) {
    case 'node-loss': {
      const limits = losesQuorum(facts) ? bothDown : failover
      // A frozen server resumes as the active one, until its guard steps down.
      return needs.includes('freezer')
        ? { limits: { ...limits, letGoMs: letGo }, expectedLines: [...cardTaken, ...guardGivesUp] }
        : { limits, expectedLines: cardTaken }
    }
    case 'partition':
      return {
        limits: losesQuorum(facts)
          ? bothDown
          : { ...failover, outageMs: outageAfterGivingUp, giveUpMs: giveUp, takeOverMs: takeOver },
        expectedLines: guardGivesUp,
      }
    case 'graceful-stop':
    case 'upgrade':
      return { limits: { ...failover, outageMs: plannedOutage } }
    case 'disk-full':
      // The active server refuses writes until the other one takes over.
      return {
        limits: { ...failover, outageMs: diskRefuses, convergenceMs: convergenceOfTheFailed },
        expectedLines: diskIsFull,
      }
    case 'blips':
    case 'degraded':
      return { limits: failover }
    case 'overlapping':
      return {
        limits: { ...bothDown, convergenceMs: convergenceOfTheFailed, letGoMs: letGo },
        expectedLines: [...cardTaken, ...guardGivesUp],
      }
  }
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      needs,
      ...allowedFor({ facts, needs }),
      limit: '10min',
      covers: [],
      checks: [...standardChecks(facts, ssmChecks, differences), ...checks],
      uses: ['workload', 'recorder'],
    },
    ssm => {
      const { cluster, story, timeouts } = ssm
      return body(
        withOwnUpgrades({
          cluster,
          story,
          detectionTime: timeouts.alone,
          primary: () => ssm.active(),
          async expectServed(by) {
            await ssm.expectVipServedByOneOf([...by], { within: timeouts.takeover })
            await ssm.expectAcknowledged(message('step.accounts-acknowledged', 'accounts are acknowledged'), {
              within: timeouts.service,
            })
          },
          expectPrimaryStays: primary => ssm.expectVipServedBy(primary, { for: timeouts.alone }),
          async expectHealthy() {
            await ssm.expectSteady({ within: timeouts.recovery })
            const active = await ssm.active()
            await ssm.expectFollows(cluster.otherThan(active), active)
          },
        }),
      )
    },
  )
}
