// The entry point `haywire/ssm`: what scenarios for Cisco SSM On-Prem are written with.
export { hasFirewall, hasRoot } from '../faults/network/partition/ports.ts'
export { ifChecked } from '../unreadable.ts'
export type { Partially } from '../scenario/steps/matching.ts'
export {
  bothLost,
  convergence,
  convergenceOfTheFailed,
  databaseHangs,
  databaseLoss,
  diskRefuses,
  failoverInterrupted,
  fullLoad,
  giveUp,
  hostLate,
  letGo,
  outageAfterGivingUp,
  outOfReach,
  plannedOutage,
  readGap,
  switchAway,
  takeOver,
  unplannedOutage,
  webLoss,
  writeOutage,
  writesAfterHang,
  writeStall,
} from '../systems/ssm/limits.ts'
export { componentFailure } from '../compat/scenarios/ssm-component-failure.ts'
export { partitionsOfTheActive } from '../compat/scenarios/ssm-partitions-of-the-active.ts'
export {
  deploy,
  deployedFromTo,
  expectRefusal,
  generateKeys,
  reinstallSecond,
  provision,
} from '../systems/ssm/expectations/deployment.ts'
export type { Ssm } from '../systems/ssm/expectations/expectations.ts'
export { standAloneServers } from '../systems/ssm/exemptions.ts'
export { cardTaken, databaseKilled, diskIsFull, diskIsReadOnly, guardGivesUp } from '../systems/ssm/expected-lines.ts'
export { centralBehaviour } from '../systems/ssm/faults/central-behaviour.ts'
export { haStop } from '../systems/ssm/faults/ha-stop.ts'
export { productRegistration } from '../systems/ssm/faults/product-registration.ts'
export { inTurn } from '../compat/scenarios/ssm-in-turn.ts'
export type { Inventory } from '../systems/ssm/expectations/licensing/inventory.ts'
export { usageOf } from '../systems/ssm/expectations/licensing/shown.ts'
export type { Synchronized } from '../systems/ssm/expectations/licensing/synchronizations.ts'
export { pacemakerDaemons } from '../systems/ssm/pacemaker-daemons.ts'
export type { HaStatus } from '../systems/ssm/parse/ha-status.ts'
export { documentedInformation } from '../systems/ssm/readings/high-availability.ts'
export { failOverAndBack } from '../systems/ssm/steps/fail-over-and-back.ts'
export { ssmScenario, underLoad } from '../compat/scenarios/ssm.ts'
export {
  isolatedPage,
  degradedPage,
  masterAlone,
  masterBesideDead,
  masterCaughtUp,
  masterOf,
  normalPage,
  notEnabled,
  pcsdOf,
  replayLocation,
  slaveOf,
  stopped,
} from '../systems/ssm/expectations/shown.ts'
export { query } from '../systems/ssm/access/sql.ts'
export { staleStandby } from '../compat/scenarios/ssm-stale-standby.ts'
export { standbyScenario } from '../compat/scenarios/ssm-standby.ts'
export { takesOver } from '../systems/ssm/expectations/takes-over.ts'
export { failComponent } from '../systems/ssm/steps/fail-component.ts'
export { failOverInTurn } from '../systems/ssm/steps/fail-over-in-turn.ts'
export { partitionTheActive } from '../systems/ssm/steps/partition-the-active.ts'
export { loseActiveWithStaleStandby, staleStandbyOptions } from '../systems/ssm/steps/lose-active-with-stale-standby.ts'
