// The checks that any system can have, built from what that system says about itself.
import type { Check } from '../check.ts'
import type { EndpointAnalysis } from './analysis/availability.ts'
import { consoleAnswersInTime } from './availability/console-answers-in-time.ts'
import { failedWritesWorkWhenRepeated } from './availability/failed-writes-work-when-repeated.ts'
import { loadHighEnough } from './availability/load-high-enough.ts'
import { loginWorksOrEnds, loginSurvives } from './availability/login-survives-or-ends.ts'
import { noReadOutage } from './availability/no-read-outage.ts'
import { noRecoveryOutage } from './availability/no-recovery-outage.ts'
import { noSporadicReadErrors } from './availability/no-sporadic-read-errors.ts'
import { noSporadicWriteErrors } from './availability/no-sporadic-write-errors.ts'
import { noWriteFails } from './availability/no-write-fails.ts'
import { outageWithinLimit } from './availability/outage-within-limit.ts'
import { serviceResponds } from './availability/service-responds.ts'
import { survivorsAnswer } from './availability/survivors-answer.ts'
import { writeStallWithinLimit } from './availability/write-stall-within-limit.ts'
import { contentIsIntact } from './data/content-is-intact.ts'
import { listsAreCurrent } from './data/lists-are-current.ts'
import { noDataLoss } from './data/no-data-loss.ts'
import { demotionBeforeTakeover } from './primary/demotion-before-takeover.ts'
import { noAutomaticFailback } from './primary/no-automatic-failback.ts'
import { noNeedlessRestarts } from './primary/no-needless-restarts.ts'
import { noPrimaryWithoutQuorum } from './primary/no-primary-without-quorum.ts'
import { noSplitBrain } from './primary/no-split-brain.ts'
import { everyFaultProvenAndHealed } from './recovery/every-fault-proven-and-healed.ts'
import { noFailoverDegradation } from './recovery/no-failover-degradation.ts'
import { noLeakedState } from './recovery/no-leaked-state.ts'
import { noLogErrors } from './recovery/no-log-errors.ts'
import { sameOutputAfterRecovery } from './recovery/same-output-after-recovery.ts'
import { serviceClockCheck } from './recovery/service-clock-is-right.ts'
import { commandsReturnWhenDone } from './status/commands-return-when-done.ts'
import { consistentStatus } from './status/consistent-status.ts'
import { consoleAsDocumented } from './status/console-as-documented.ts'
import { guiAsDocumented } from './status/gui-as-documented.ts'
import { lostNodesReported } from './status/lost-nodes-reported.ts'
import type { Writes } from '../presentation.ts'
import { scenarioSteps } from './status/scenario-steps.ts'

/** A system has a check with an optional key here only if it gives that key. */
export interface SystemFacts {
  /** what sentences call an endpoint */
  endpoint: string
  endpoints: EndpointAnalysis
  writes: Writes
  noSplitBrain?: FactsOf<typeof noSplitBrain>
  noDataLoss: FactsOf<typeof noDataLoss, 'writes'>
  contentIsIntact: FactsOf<typeof contentIsIntact, 'writes'>
  failedWritesWorkWhenRepeated: Adapted
  loginWorksOrEnds?: Adapted
  loginSurvives?: Adapted
  outageWithinLimit: FactsOf<typeof outageWithinLimit, 'doors'>
  noRecoveryOutage: FactsOf<typeof noRecoveryOutage, 'door' | 'doors'>
  writeStallWithinLimit?: FactsOf<typeof writeStallWithinLimit, 'writes' | 'endpoints'>
  noAutomaticFailback?: FactsOf<typeof noAutomaticFailback>
  /** built by the system, because only it knows the type of its status samples */
  clusterConverges: Check
  noLeakedState: FactsOf<typeof noLeakedState>
  loadHighEnough?: FactsOf<typeof loadHighEnough, 'writes' | 'doors'>
  noLogErrors: Adapted
  demotionBeforeTakeover?: FactsOf<typeof demotionBeforeTakeover, 'writes'>
  noPrimaryWithoutQuorum?: FactsOf<typeof noPrimaryWithoutQuorum>
  noReadOutage?: FactsOf<typeof noReadOutage, 'doors'>
  noSporadicReadErrors: Adapted
  noSporadicWriteErrors?: FactsOf<typeof noSporadicWriteErrors, 'doors'>
  noNeedlessRestarts?: FactsOf<typeof noNeedlessRestarts>
  noWriteFails?: Adapted & { endpoints?: EndpointAnalysis }
  survivorsAnswer: Adapted
  lostNodesReported: FactsOf<typeof lostNodesReported>
  serviceClockIsRight: FactsOf<typeof serviceClockCheck>
  listsAreCurrent?: Adapted
  consistentStatus?: FactsOf<typeof consistentStatus>
  serviceResponds?: FactsOf<typeof serviceResponds>
  consoleAnswersInTime?: FactsOf<typeof consoleAnswersInTime>
  commandsReturnWhenDone?: FactsOf<typeof commandsReturnWhenDone>
  consoleAsDocumented?: Adapted
  guiAsDocumented?: Adapted
  sameOutputAfterRecovery?: Adapted
}

interface Adapted {
  /** how the check differs on this system, such as in what it needs or in the scenarios that it judges */
  adapt?: (check: Check) => Check
}

/** What a check is built from, without the facts that all checks share. */
type FactsOf<Build extends (facts: never) => Check, Shared extends string = never> = Omit<
  Parameters<Build>[0],
  Shared
> &
  Adapted

/** A check that is the same on every system needs only a line here, and no key in `SystemFacts`. */
export function generalChecks(system: SystemFacts): Check[] {
  const { endpoint, endpoints, writes } = system
  const clients = { door: endpoint, doors: endpoints }
  return [
    given(system.noSplitBrain, noSplitBrain),
    given(system.noDataLoss, own => noDataLoss({ writes, ...own })),
    given(system.contentIsIntact, own => contentIsIntact({ writes, ...own })),
    given(system.failedWritesWorkWhenRepeated, () => failedWritesWorkWhenRepeated(writes)),
    given(system.loginWorksOrEnds, () => loginWorksOrEnds),
    given(system.loginSurvives, () => loginSurvives),
    given(system.outageWithinLimit, own => outageWithinLimit({ ...clients, ...own })),
    given(system.noRecoveryOutage, own => noRecoveryOutage({ ...clients, ...own })),
    given(system.writeStallWithinLimit, own => writeStallWithinLimit({ writes, endpoints, ...own })),
    given(system.noAutomaticFailback, noAutomaticFailback),
    system.clusterConverges,
    everyFaultProvenAndHealed,
    given(system.noLeakedState, noLeakedState),
    given(system.loadHighEnough, own => loadHighEnough({ writes, ...clients, ...own })),
    given(system.noLogErrors, () => noLogErrors),
    given(system.demotionBeforeTakeover, own => demotionBeforeTakeover({ writes, ...own })),
    given(system.noPrimaryWithoutQuorum, noPrimaryWithoutQuorum),
    given(system.noReadOutage, own => noReadOutage({ ...clients, ...own })),
    given(system.noSporadicReadErrors, () => noSporadicReadErrors(clients)),
    given(system.noSporadicWriteErrors, own => noSporadicWriteErrors({ ...clients, ...own })),
    given(system.noNeedlessRestarts, noNeedlessRestarts),
    given(system.noWriteFails, own => noWriteFails(writes, own.endpoints)),
    given(system.consistentStatus, consistentStatus),
    given(system.survivorsAnswer, () => survivorsAnswer),
    given(system.lostNodesReported, lostNodesReported),
    given(system.serviceClockIsRight, serviceClockCheck),
    given(system.listsAreCurrent, () => listsAreCurrent),
    given(system.serviceResponds, serviceResponds),
    given(system.consoleAnswersInTime, consoleAnswersInTime),
    given(system.commandsReturnWhenDone, commandsReturnWhenDone),
    given(system.consoleAsDocumented, () => consoleAsDocumented),
    given(system.guiAsDocumented, () => guiAsDocumented),
    given(system.sameOutputAfterRecovery, () => sameOutputAfterRecovery),
    noFailoverDegradation(clients),
    scenarioSteps,
  ].filter(check => check !== undefined)
}

/** Facts that replace some properties of a check. */
export function differing(properties: Partial<Check>): Adapted {
  return { adapt: check => ({ ...check, ...properties }) }
}

function given<Facts extends Adapted>(facts: Facts | undefined, build: (facts: Facts) => Check): Check | undefined {
  if (!facts) return undefined
  const check = build(facts)
  return facts.adapt?.(check) ?? check
}
