// The checks and limits that SSM On-Prem, an active/standby pair, gets in the scenarios for any cluster.
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum } from '../../scenario/disruption.ts'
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
import { withDefaultChecks, type SsmScenario } from './scenario.ts'
import { driverOf } from './driver.ts'
import { checksJudging, primaryStays } from '../../checks/rules.ts'
import { message } from '../../message.ts'
import { storedId } from '../../history/stored-ids.ts'
import type { Exemption } from '../../scenario/exemption.ts'

type Allowed = Pick<SsmScenario, 'bounds' | 'expectedLines'>

const withoutFailover: Exemption = {
  check: storedId('check', 'no-recovery-outage'),
  during: 'fault',
  why: message('exemption.no-failover', 'without a failover, the limits for reads and write stalls apply instead'),
}

/** How long clients may wait, and which log lines the fault explains. */
function allowedFor({ facts, needs }: Pick<PortableScenario, 'facts' | 'needs'>): Allowed {
  if (primaryStays(facts)) {
    const limits = { readGapMs: readGap, writeStallMs: writeStall }
    return facts.failure === 'disk-full'
      ? { bounds: { ...limits, convergenceMs: convergenceOfTheFailed }, expectedLines: diskIsFull }
      : { bounds: limits }
  }
  const bothDown = { outageMs: bothLost, writeStallMs: bothLost }
  const failover = { outageMs: unplannedOutage, writeStallMs: writeOutage }
  switch (facts.failure) {
    case 'node-loss': {
      const limits = losesQuorum(facts) ? bothDown : failover
      // A frozen server resumes as the active one, until its guard steps down.
      return needs.includes('freezer')
        ? { bounds: { ...limits, letGoMs: letGo }, expectedLines: [...cardTaken, ...guardGivesUp] }
        : { bounds: limits, expectedLines: cardTaken }
    }
    case 'partition':
      return {
        bounds: losesQuorum(facts)
          ? bothDown
          : { ...failover, outageMs: outageAfterGivingUp, giveUpMs: giveUp, takeOverMs: takeOver },
        expectedLines: guardGivesUp,
      }
    case 'graceful-stop':
    case 'upgrade':
      return { bounds: { ...failover, outageMs: plannedOutage } }
    case 'disk-full':
      // The active server refuses writes until the other one takes over.
      return {
        bounds: { ...failover, outageMs: diskRefuses, convergenceMs: convergenceOfTheFailed },
        expectedLines: diskIsFull,
      }
    case 'none':
    case 'blips':
    case 'degraded':
      return { bounds: failover }
    case 'overlapping':
      return {
        bounds: { ...bothDown, convergenceMs: convergenceOfTheFailed, letGoMs: letGo },
        expectedLines: [...cardTaken, ...guardGivesUp],
      }
  }
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): SsmScenario {
  return withDefaultChecks({
    id,
    system: 'ssm',
    title,
    needs,
    ...allowedFor({ facts, needs }),
    limit: '10min',
    covers: [],
    promises: [...checksJudging(facts, ssmChecks), ...checks],
    ...(primaryStays(facts) && { exemptions: [withoutFailover] }),
    uses: ['workload', 'recorder'],
    body: ssm => body(driverOf(ssm)),
  })
}
