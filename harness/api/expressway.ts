// The entry point `haywire/expressway`: what scenarios for Cisco Expressway are written with.
export { milliseconds, sayMs } from '../time/duration.ts'
export { Unreadable } from '../unreadable.ts'
export { hasRoot } from '../faults/network/partition/ports.ts'
export type { ExpectOptions } from '../systems/shared/expectations.ts'
export { backUp, expectStars, rejoin, restore } from '../systems/expressway/expectations/backup.ts'
export { sipReregistration, sipReregistrationAfterAll, noAnswerReported } from '../systems/expressway/limits.ts'
export { expectCapacity, expectToCarry } from '../systems/expressway/expectations/capacity.ts'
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
} from '../systems/expressway/expectations/clustering.ts'
export { modeField } from '../systems/expressway/access/clustering-fields.ts'
export {
  expectCertificate,
  expectGreen,
  expectModeEverywhere,
  expectPeersByRest,
  expectPrimary,
  expectState,
} from '../systems/expressway/expectations/clustering-shown.ts'
export {
  expectClusteringPage,
  expectNotSaved,
  expectSameFields,
} from '../systems/expressway/expectations/clustering-form.ts'
export { expectLogsOf, expectSnapshot } from '../systems/expressway/expectations/diagnostics.ts'
export {
  expectDenied,
  expectSipEndpointsElsewhere,
  expectForgotten,
  expectRegistrationsFor,
  expectRouted,
  expectToServe,
  registerAndVanish,
} from '../systems/expressway/expectations/sip-endpoints.ts'
export { ownAlarms } from '../systems/expressway/expectations/alarms.ts'
export type { Expressway } from '../systems/expressway/expectations/expectations.ts'
export {
  beforeReset,
  expectAnnounced,
  expectReset,
  factoryResetLines,
  haveOptionKey,
  putImage,
} from '../systems/expressway/expectations/factory-reset.ts'
export { replaceCertificate, changedCertificate } from '../systems/expressway/faults/replace-certificate.ts'
export { changeClustering } from '../systems/expressway/faults/change-clustering.ts'
export { databaseDamaged } from '../systems/expressway/faults/database-damaged.ts'
export { databaseDestroyed } from '../systems/expressway/faults/database-destroyed.ts'
export { diagnosticLogging } from '../systems/expressway/faults/diagnostic-logging.ts'
export { mapAddress } from '../systems/expressway/faults/map-address.ts'
export { setting } from '../systems/expressway/faults/setting.ts'
export { expectFollowing, unseenMs } from '../systems/expressway/expectations/following.ts'
export { expectReplicationCycle } from '../systems/expressway/expectations/replication-cycle.ts'
export { expectLogged, logsFrom } from '../systems/expressway/expectations/logged.ts'
export { lostPeers } from '../compat/scenarios/expressway-lost-peers.ts'
export { expectAddressing } from '../systems/expressway/expectations/peer-addressing.ts'
export { expectPeersAlike } from '../systems/expressway/expectations/peers-alike.ts'
export {
  followingAlarms,
  lostPeerAlarms,
  noPrimaryAlarm,
  primaryAlarms,
  restartAlarm,
  restartAlarms,
} from '../systems/expressway/peers.ts'
export { restarts } from '../compat/scenarios/expressway-restarts.ts'
export { administeredScenario, expresswayScenario, plainScenario } from '../compat/scenarios/expressway.ts'
export { deniedOn } from '../systems/expressway/access/settings.ts'
export { expectSetting } from '../systems/expressway/expectations/settings.ts'
export { systemUnit } from '../systems/expressway/access/system-unit.ts'
export type { UnfitReason } from '../systems/expressway/target.ts'
export { upgrade } from '../systems/expressway/expectations/upgrade.ts'
export { wrongOrder } from '../compat/scenarios/expressway-wrong-order.ts'
export { losePeers } from '../systems/expressway/steps/lose-peers.ts'
export { restartPeers } from '../systems/expressway/steps/restart-peers.ts'
export { upgradeInWrongOrder, wrongOrderOptions } from '../systems/expressway/steps/upgrade-in-wrong-order.ts'
export { certified, clustered, mapped } from '../compat/expressway-faults.ts'
