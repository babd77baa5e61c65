// Registers SSM On-Prem with the harness.
import { join } from 'node:path'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { Cookies } from '../../access/browser/tab.ts'
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import { recoveryWatch } from './limits.ts'
import { ssmTargetSchema } from './target-schema.ts'
import { guiRoute, mayMakeAccounts, portOf, type SsmTarget } from './target.ts'
import { byOwnCommands } from '../shared/rolling-upgrade.ts'
import { rehearsedLoad, systemWith } from '../contract/system.ts'
import { heldToken, SsmAccounts } from './workload/accounts.ts'
import { ssmChecks } from './checks/index.ts'
import { configuration } from './configuration.ts'
import { SsmCluster } from './cluster.ts'
import { SsmConsole } from './access/console.ts'
import { brokenByLinkDown } from './corosync.ts'
import { endpointsOf } from './endpoints.ts'
import { Ssm } from './expectations/expectations.ts'
import { centralBehaviourKind, softwareCentral } from './faults/central-behaviour.ts'
import { haStopKind } from './faults/ha-stop.ts'
import { productRegistrationKind } from './faults/product-registration.ts'
import { SsmGui } from './access/gui.ts'
import { health } from './health.ts'
import { Licensing } from './expectations/licensing/index.ts'
import { licensingCapabilities } from './expectations/licensing/capabilities.ts'
import { productLog } from './logs.ts'
import { slowProbes } from './probes/index.ts'
import { mayDiffer, readings } from './readings.ts'
import { nodeState } from './node-state.ts'
import { forAny } from './for-any.ts'
import { ownScenarios } from './own-scenarios.ts'
import { setup } from './setup.ts'
import { SsmEnvironment } from './access/products.ts'
import { SsmRest } from './access/rest.ts'
import { presentation } from './presentation.ts'
import { urlAt } from './access/server-at.ts'
import { wordingFor, words } from './labels.ts'
import { haPageFacts } from './facts/ha-page.ts'
import { haStatusFacts } from './facts/ha-status.ts'
import { productFacts } from './facts/product-instance.ts'
import { fingerprintServedBy } from '../../access/http/served-certificate.ts'

export const ssm = systemWith<Ssm, SsmTarget>({
  name: 'ssm',
  checks: ssmChecks,
  ...presentation,
  targetSchema: ssmTargetSchema,
  setup,
  consoleLook: 'ha_status',
  commands: ['ha_cluster_stop', 'ha_cluster_start', 'ha_teardown', 'ha_deploy'],
  doors: endpointsOf,
  watch: slowProbes,
  noted: ({ vip }) => ({ vip }),
  described: ({ vip }) => `VIP ${vip}`,
  record: {
    script: join(import.meta.dirname, 'on-node/flight-look.py'),
    options: target => ({ vip: target.vip, port: portOf(target) }),
  },
  log: productLog,
  words,
  webUi(target) {
    const { username, password, logIn: send } = wordingFor(target)
    return { ...target.gui, labels: { username, password, send } }
  },
  readings,
  facts: [...Object.values(haStatusFacts), ...Object.values(haPageFacts), ...Object.values(productFacts)],
  modelled: 'SSM On-Prem 8 (8-202006 and 8-202105)',
  mayDiffer,
  residue: nodeState,
  configuration,
  capabilities: {
    accounts: {
      has: mayMakeAccounts,
      called: target =>
        target.workload === undefined
          ? 'workload (add `workload`; it is needed to create accounts)'
          : 'permission to create local accounts: on a real server, each needs an approval with a Cisco login',
    },
    upgrade: byOwnCommands({ consoleIsShell: false }),
    surroundings: {
      has: ({ surroundings }) => surroundings !== undefined,
      called: 'simulated Cisco Software Central and products, which only a twin has',
    },
    ...licensingCapabilities,
  },
  faults: [haStopKind, centralBehaviourKind, productRegistrationKind],
  refuses: { 'link-down': brokenByLinkDown },
  writer: target => new SsmAccounts(target),
  held: target => [heldToken(target)],
  machines: ({ surroundings, licensing }) => ({
    ...(surroundings && { [softwareCentral]: { ssh: surroundings.central.ssh, login: 'root' } }),
    ...Object.fromEntries(
      [...(surroundings?.products ?? []), licensing?.product].flatMap(product =>
        product && 'ssh' in product ? [[product.name, { ssh: product.ssh, login: 'console' }]] : [],
      ),
    ),
  }),
  async open(parts) {
    const { story, workload, alsoWrite, unique, browser, activeAtFirst, willMake, willDestroy, destroyed } = parts
    const cluster = new SsmCluster(parts.cluster.target, parts.cluster.access, parts.cluster)
    const console = new SsmConsole(cluster.access)
    const gui = new SsmGui(cluster.target, browser, 1, cluster.access)
    const ownGuis = new OwnGuis(cluster, browser)
    const around = new SsmEnvironment(cluster.access, browser)
    const licensing = new Licensing({
      target: cluster.target,
      access: cluster.access,
      story,
      gui,
      around,
      rest: new SsmRest(cluster.target),
      alsoWrite: (writer, perSecond) => alsoWrite(writer(), perSecond),
    })
    return {
      given: new Ssm({
        cluster,
        story,
        console,
        gui,
        guiOf: node => ownGuis.of(node),
        licensing,
        workload,
        unique,
        wasActive: activeAtFirst,
        willMake,
        willDestroy,
        destroyed,
      }),
      health: signal => health(cluster, console, gui, signal),
      close: async () => {
        await Promise.all([gui.close(), ownGuis.close(), around.close()])
      },
    }
  },
  forAny,
  ownScenarios,
  recoveryWatch,
  rehearse: ({ cluster, story }) =>
    new RehearsedSsm({ cluster: new SsmCluster(cluster.target, cluster.access, cluster), story }),
})

/** The GUIs at the servers' own addresses, each opened on first use. */
class OwnGuis {
  readonly #cluster: SsmCluster
  readonly #browser: KeptBrowser
  readonly #opened = new Map<string, SsmGui>()

  constructor(cluster: SsmCluster, browser: KeptBrowser) {
    this.#cluster = cluster
    this.#browser = browser
  }

  of(node: ClusterNode): SsmGui {
    const { target, access } = this.#cluster
    const url = urlAt(node.address('public'), target)
    const route = { ...guiRoute(target), vouch: () => fingerprintServedBy(node.name, url, access) }
    const gui =
      this.#opened.get(node.name) ??
      new SsmGui({ ...target, gui: { ...target.gui, url } }, this.#browser, 1, undefined, route)
    this.#opened.set(node.name, gui)
    return gui
  }

  async close(): Promise<void> {
    await Promise.all([...this.#opened.values()].map(gui => gui.close()))
  }
}

const nothing = async (): Promise<void> => undefined

/**
 * The dry run asks no server. It assumes that the first is active and that the second was, so that the plan includes
 * the hand-back.
 */
class RehearsedSsm extends Ssm {
  constructor({ cluster, story }: Pick<ConstructorParameters<typeof Ssm>[0], 'cluster' | 'story'>) {
    const gui = { createAccount: nothing, deleteAccount: nothing, on: nothing } as unknown as SsmGui
    const console = {
      enter: async () => '',
      enterCutOff: async (_node: unknown, _entered: unknown, cutOff: () => Promise<unknown>) => cutOff(),
    } as unknown as SsmConsole
    const around = {
      enter: async () => '',
      central: async () => '',
      licensing: async () => ({ shown: {} }),
    } as unknown as SsmEnvironment
    const licensing = new Licensing({
      target: cluster.target,
      access: cluster.access,
      story,
      gui,
      around,
      rest: undefined as never,
      alsoWrite: async () => rehearsedLoad,
    })
    super({
      cluster,
      story,
      console,
      gui,
      guiOf: () => gui,
      licensing,
      workload: rehearsedLoad,
      unique: 'RUN',
      wasActive: () => cluster.nodes[1]?.name,
      willMake: () => undefined,
      willDestroy: () => undefined,
      destroyed: () => undefined,
    })
  }

  override async reinstall(node: ClusterNode): Promise<void> {
    await this.story.step(message('step.newly-installed-server-in-place', 'reinstall {node}', { node }), nothing)
  }

  override async forgetsFailures(): Promise<boolean> {
    return true
  }

  override async comesBackFromLinkDown(): Promise<boolean> {
    return true
  }

  override async logInAndOut(): Promise<Cookies> {
    return this.story.step(message('step.person-logs-in-and-out', 'a user logs in and out'), async () => [])
  }

  override async events(): Promise<string[]> {
    return this.story.step(message('step.read-event-logs', 'read the Event Logs'), async () => [])
  }

  override active(): Promise<ClusterNode> {
    const [first] = this.cluster.nodes
    if (!first) throw new Error('a cluster without nodes')
    return Promise.resolve(first)
  }
}
