// The entry point `haywire/expressway`: what scenarios for Cisco Expressway are written with.
export { milliseconds, sayMs } from '../time/duration.ts'
export { hasRoot } from '../faults/cut/ports.ts'
export type { ExpectOptions } from '../systems/expectations.ts'
export { backUp, expectStars, rejoin, restore } from '../systems/expressway/backup.ts'
export { sipReregistration, sipReregistrationAfterAll, noAnswerReported } from '../systems/expressway/limits.ts'
export { expectCapacity, expectToCarry } from '../systems/expressway/capacity.ts'
export {
  addPeer,
  addressFields,
  clearedAddresses,
  enforce,
  makePrimary,
  readdress,
  removePeer,
  restart,
  restartByPage,
  restartInOrder,
  save,
  swappedAddresses,
} from '../systems/expressway/clustering.ts'
export { modeField } from '../systems/expressway/clustering-fields.ts'
export {
  expectCertificate,
  expectClusteringPage,
  expectGreen,
  expectModeEverywhere,
  expectNotSaved,
  expectPeersByRest,
  expectPrimary,
  expectSameFields,
  expectState,
} from '../systems/expressway/clustering-shown.ts'
export { expectLogsOf, expectSnapshot } from '../systems/expressway/diagnostics.ts'
export {
  expectDenied,
  expectSipEndpointsElsewhere,
  expectForgotten,
  expectRegistrationsFor,
  expectRouted,
  expectToServe,
  registerAndVanish,
} from '../systems/expressway/sip-endpoints-expected.ts'
export { ownAlarms, type Expressway } from '../systems/expressway/expectations.ts'
export {
  beforeReset,
  expectAnnounced,
  expectReset,
  factoryResetLines,
  haveOptionKey,
  putImage,
} from '../systems/expressway/factory-reset.ts'
export { certified, changedCertificate } from '../systems/expressway/faults/certified.ts'
export { clustered } from '../systems/expressway/faults/clustered.ts'
export { databaseDamaged } from '../systems/expressway/faults/database-damaged.ts'
export { databaseDestroyed } from '../systems/expressway/faults/database-destroyed.ts'
export { diagnosticLogging } from '../systems/expressway/faults/diagnostic-logging.ts'
export { mapped } from '../systems/expressway/faults/mapped.ts'
export { setting } from '../systems/expressway/faults/setting.ts'
export { expectFollowing, unseenMs } from '../systems/expressway/following.ts'
export { expectLogged, logsFrom } from '../systems/expressway/logged.ts'
export { lostPeers } from '../systems/expressway/lost-peers.ts'
export { expectAddressing } from '../systems/expressway/peer-addressing.ts'
export { expectPeersAlike } from '../systems/expressway/peers-alike.ts'
export {
  followingAlarms,
  lostPeerAlarms,
  noPrimaryAlarm,
  primaryAlarms,
  restartAlarm,
  restartAlarms,
} from '../systems/expressway/peers.ts'
export { restarts } from '../systems/expressway/restarts.ts'
export { administeredScenario, expresswayScenario, plainScenario } from '../systems/expressway/scenario.ts'
export { deniedOn } from '../systems/expressway/settings.ts'
export { expectSetting } from '../systems/expressway/settings-expected.ts'
export { systemUnit } from '../systems/expressway/system-unit.ts'
export type { UnfitReason } from '../systems/expressway/target.ts'
export { upgrade } from '../systems/expressway/upgrade.ts'
export { wrongOrder } from '../systems/expressway/wrong-order.ts'
