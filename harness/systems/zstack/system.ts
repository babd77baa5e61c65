// The driver for ZStack's management-node HA.
import { join } from 'node:path'
import type { Peripheral } from '../../access.ts'
import type { SshAccess } from '../../target/target.ts'
import type { ClusterNode } from '../../cluster.ts'
import { byOwnCommands } from '../shared/rolling-upgrade.ts'
import { rehearsedLoad, systemWith } from '../contract/system.ts'
import { ZstackApi } from './access/api.ts'
import { recoveryWatch } from './limits.ts'
import { zstackChecks } from './checks/index.ts'
import { configuration } from './configuration.ts'
import { endpointsOf } from './endpoints.ts'
import { Zstack } from './expectations/expectations.ts'
import { savePlatformStateKind } from './faults/save-platform-state.ts'
import { maintenanceKind } from './faults/maintenance.ts'
import { migrateKind } from './faults/migrate.ts'
import { nodePasswordKind } from './faults/node-password.ts'
import { sharedVolumeKind } from './faults/shared-volume.ts'
import { spareBridgeKind } from './faults/spare-bridge.ts'
import { zshaStopKind } from './faults/zsha-stop.ts'
import { importConfigKind } from './faults/import-config.ts'
import { haltVmKind } from './faults/halt-vm.ts'
import { virshDestroyKind } from './faults/virsh-destroy.ts'
import { vmPasswordKind } from './faults/vm-password.ts'
import { facts } from './facts/index.ts'
import { ZstackGui } from './access/gui.ts'
import { held } from './held.ts'
import { health } from './health.ts'
import { keyLogin } from './key-login.ts'
import { managementVm } from './access/vm-login.ts'
import { productLog } from './logs.ts'
import { networkCapabilities } from './networks.ts'
import { slowProbes } from './probes/index.ts'
import { mayDiffer, readings } from './readings.ts'
import { nodeState } from './node-state.ts'
import { forAny } from './for-any.ts'
import { ownScenarios } from './own-scenarios.ts'
import { setup } from './setup.ts'
import { zstackTargetSchema } from './target-schema.ts'
import type { ZstackTarget } from './target.ts'
import { presentation } from './presentation.ts'
import { allWords, wordingFor } from './labels.ts'
import { ZstackZones } from './workload/zones.ts'

export const zstack = systemWith<Zstack, ZstackTarget>({
  name: 'zstack',
  checks: zstackChecks,
  ...presentation,
  targetSchema: zstackTargetSchema,
  setup,
  consoleLook: 'zsha status',
  doors: endpointsOf,
  watch: slowProbes,
  described: ({ managementVm }) => `management VM ${managementVm.address}`,
  record: { script: join(import.meta.dirname, 'on-node/flight-look.py'), options: () => ({}) },
  log: productLog,
  words: allWords,
  webUi(target) {
    const { account: username, password, logIn: send } = wordingFor(target)
    return { ...target.managementVm, url: target.managementVm.ui, labels: { username, password, send } }
  },
  readings,
  facts,
  modelled: 'ZStack 3.0, with `zsha`',
  mayDiffer,
  residue: nodeState,
  configuration,
  capabilities: {
    ...networkCapabilities,
    'business-vms': {
      has: ({ businessVms }) => businessVms !== undefined,
      called: 'business VMs that may be stopped (businessVms: their names, or all)',
      remedy: {
        name: 'business VMs that may be stopped (`businessVms`)',
        apply: target => ({ ...target, businessVms: 'all' }),
      },
    },
    'vm-login': {
      has: ({ managementVm }) => managementVm.ssh !== undefined,
      called: 'root login to its management VM',
      remedy: {
        name: 'a root login to the management VM (`managementVm.ssh`)',
        apply: ({ nodes, managementVm, ...target }) => ({
          ...target,
          nodes,
          managementVm: { ...managementVm, ssh: nodes[0]?.ssh as SshAccess },
        }),
      },
    },
    'key-login': keyLogin,
    'vm-key-login': {
      has: ({ managementVm: { ssh } }) => (ssh?.privateKey ?? ssh?.agent) !== undefined,
      called: 'SSH key login for root on its management VM',
      remedy: {
        name: 'SSH key login for root on the management VM (`privateKey` or `agent`, in `managementVm.ssh`)',
        apply: ({ nodes, managementVm, ...target }) => ({
          ...target,
          nodes,
          managementVm: {
            ...managementVm,
            ssh: { ...((managementVm.ssh ?? nodes[0]?.ssh) as SshAccess), privateKey: 'env:KEY' },
          },
        }),
      },
    },
    'manual-setup': {
      has: ({ twin }) => twin === true,
      called: 'setup that is known to follow the manual (only a twin has one)',
    },
    upgrade: byOwnCommands(),
    suite: {
      has: target => target.suite !== undefined,
      called: 'HA suite installer on its nodes',
      remedy: {
        name: "the HA suite's installer on each node (`suite`)",
        apply: target => ({ ...target, suite: { file: '/suite', password: 'env:PASSWORD' } }),
      },
    },
  },
  faults: [
    maintenanceKind,
    migrateKind,
    sharedVolumeKind,
    zshaStopKind,
    savePlatformStateKind,
    importConfigKind,
    haltVmKind,
    virshDestroyKind,
    vmPasswordKind,
    nodePasswordKind,
    spareBridgeKind,
  ],
  writer: target => new ZstackZones(target),
  held,
  // `target new` connects to the nodes before it knows the management VM.
  machines: ({ managementVm: vm }: Partial<ZstackTarget>): Record<string, Peripheral> =>
    vm?.ssh ? { [managementVm]: { ssh: vm.ssh, login: 'root' } } : {},
  async open({ cluster, story, workload, browser, unique, willMake }) {
    const api = new ZstackApi(cluster.target)
    const gui = new ZstackGui(cluster.target, browser, cluster.access)
    return {
      given: new Zstack({ cluster, story, workload, api, gui, unique, willMake }),
      async health(signal) {
        // No step is left out on a twin, so without a browser those in the web UI would fail.
        if (cluster.target.twin) await browser.launched()
        return health(cluster, api, signal)
      },
      close: async () => void (await Promise.all([gui.close(), api.close()])),
    }
  },
  forAny,
  ownScenarios,
  recoveryWatch,
  rehearse: parts =>
    new DryRunZstack({
      ...parts,
      workload: rehearsedLoad,
      api: nothing,
      gui: nothing,
      unique: 'RUN',
      willMake: () => undefined,
    }),
})

/** A dry run connects to nothing. */
const nothing = undefined as never

/** In a dry run, the management VM is assumed to be on the first node that would be asked. */
class DryRunZstack extends Zstack {
  override primary(asked: readonly ClusterNode[] = this.cluster.nodes): Promise<ClusterNode> {
    const [first] = asked
    if (!first) throw new Error('the cluster has no nodes')
    return Promise.resolve(first)
  }
}
