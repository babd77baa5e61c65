// The entry point `haywire/zstack`: the API for writing ZStack scenarios.
export { shows } from '../scenario/steps/matching.ts'
export {
  afterLinkFlaps,
  convergence,
  diskGrowth,
  hostLate,
  installationStall,
  outage,
  outageWithoutMajority,
  plannedGap,
  recoveryGap,
  viewsAgree,
} from '../systems/zstack/limits.ts'
export {
  expectGoOn,
  expectPlatform,
  expectProcess,
  expectRunsWithout,
  expectVm,
  withDashes,
} from '../systems/zstack/expectations/business-vms.ts'
export {
  expectLevelTaken,
  expectStartRefused,
  setHaSwitchByHand,
  setHostsByHand,
  startVmByHand,
} from '../systems/zstack/expectations/platform-actions.ts'
export { expectStorages, expectStoragesShared } from '../systems/zstack/expectations/storages.ts'
export { vmOfEachLevel, vmsOn } from '../systems/zstack/expectations/vm-placement.ts'
export { expectBonds } from '../systems/zstack/expectations/bonds.ts'
export type { ClusterConfiguration } from '../systems/zstack/access/cluster-configuration.ts'
export { componentFailure } from '../compat/scenarios/zstack-component-failure.ts'
export { expectPeersReached } from '../systems/zstack/expectations/connections.ts'
export { addressedAs } from '../systems/zstack/access/console.ts'
export { expectStillDeleted, makeAndDelete } from '../systems/zstack/expectations/deleted-zone.ts'
export type { Zstack } from '../systems/zstack/expectations/expectations.ts'
export { savePlatformState } from '../systems/zstack/faults/save-platform-state.ts'
export { importConfig } from '../systems/zstack/faults/import-config.ts'
export { haltVm } from '../systems/zstack/faults/halt-vm.ts'
export { maintenance } from '../systems/zstack/faults/maintenance.ts'
export { nodePassword } from '../systems/zstack/faults/node-password.ts'
export { sharedVolume } from '../systems/zstack/faults/shared-volume.ts'
export { spareBridge, spareBridgeName } from '../systems/zstack/faults/spare-bridge.ts'
export { virshDestroy } from '../systems/zstack/faults/virsh-destroy.ts'
export { vmPassword } from '../systems/zstack/faults/vm-password.ts'
export { zshaStop } from '../systems/zstack/faults/zsha-stop.ts'
export { hostIsolation } from '../compat/scenarios/zstack-host-isolation.ts'
export {
  expectNoSuite,
  expectOneVersion,
  expectRunsAgain,
  install,
  reconnect,
  replace,
  uninstall,
} from '../systems/zstack/expectations/installing.ts'
export { beginToMove, expectMigrationRefused, expectStays, moveVm } from '../systems/zstack/expectations/migration.ts'
export {
  dataNetwork,
  expectCopyEnded,
  managementNetwork,
  storageNetwork,
  vitalNetworks,
} from '../systems/zstack/networks.ts'
export { expectLacp, expectNodeSetup } from '../systems/zstack/expectations/node-setup.ts'
export { parseUninstall } from '../systems/zstack/parse/install.ts'
export { parseCheck, parseReset, parseVersion, parseWritten } from '../systems/zstack/parse/sayings.ts'
export { parseStatus } from '../systems/zstack/parse/status.ts'
export { agentRead, consulUnitRead, daemonRead, hostsAgent } from '../systems/zstack/readings.ts'
export { plainScenario, servedOtherwise, zstackScenario } from '../compat/scenarios/zstack.ts'
export { expectServedFrom, vmAddresses, type VmAddresses } from '../systems/zstack/expectations/subnets.ts'
export {
  currentConfiguration,
  expectConfiguration,
  expectExported,
  reimport,
} from '../systems/zstack/expectations/configuration.ts'
export {
  expectFirstPassword,
  expectImage,
  expectNameServer,
  withNameServer,
} from '../systems/zstack/expectations/management-vm.ts'
export {
  expectAccepted,
  expectHelp,
  expectNewMacAddresses,
  expectUninstallWarns,
  expectVersion,
  expectWritten,
  type WrittenFile,
} from '../systems/zstack/expectations/documented-commands.ts'
export { expectDone, expectRefused, expectSaid, expectStopped, installer } from '../systems/zstack/expectations/zsha.ts'
export { failComponent } from '../systems/zstack/steps/fail-component.ts'
export { isolateHost } from '../systems/zstack/steps/isolate-host.ts'
export { steadyServiceChecks } from '../systems/zstack/scenario.ts'
export { byHand, configured } from '../compat/zstack-faults.ts'
