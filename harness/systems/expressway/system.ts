// The driver for Cisco Expressway.
import { join } from 'node:path'
import type { Cluster, ClusterNode } from '../../cluster.ts'
import type { Story } from '../../scenario/steps/story.ts'
import { systemWith } from '../contract/system.ts'
import { recoveryWatch } from './limits.ts'
import { expresswayChecks } from './checks/index.ts'
import { configuration } from './configuration.ts'
import { capabilities } from './capabilities.ts'
import { answersEnd, ExpresswayConsole } from './access/console.ts'
import { peerEndpointsOf } from './peer-endpoints.ts'
import { Expressway } from './expectations/expectations.ts'
import { replaceCertificateKind } from './faults/replace-certificate.ts'
import { changeClusteringKind } from './faults/change-clustering.ts'
import { databaseDamagedKind } from './faults/database-damaged.ts'
import { databaseDestroyedKind } from './faults/database-destroyed.ts'
import { diagnosticLoggingKind } from './faults/diagnostic-logging.ts'
import { mapAddressKind } from './faults/map-address.ts'
import { newSoftwareKind } from './faults/new-software.ts'
import { restartedKind } from './faults/restarted.ts'
import { settingKind } from './faults/setting.ts'
import { heldCalls } from './workload/held-calls.ts'
import { health } from './health.ts'
import { productLog } from './logs.ts'
import { Administrators } from './workload/administrators.ts'
import { PeerPages } from './access/pages.ts'
import { closeReadings, mayDiffer, readings } from './readings.ts'
import { slowProbes } from './probes/index.ts'
import { forAny } from './for-any.ts'
import { ownScenarios } from './own-scenarios.ts'
import { setup } from './setup.ts'
import { expresswayTargetSchema } from './target-schema.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'
import { presentation } from './presentation.ts'
import { wordingFor, words } from './labels.ts'
import { facts } from './facts/index.ts'

/** Each assertion has its own timeout, so pages may take longer to load on a busy host. */
const timeoutFactor = 3
/** The database replication port, from X8.8 on. */
const clusterPort = 4372

export const expressway = systemWith<Expressway, ExpresswayTarget>({
  name: 'expressway',
  checks: expresswayChecks,
  ...presentation,
  targetSchema: expresswayTargetSchema,
  setup,
  consoleLook: 'xStatus SystemUnit',
  answersEnd,
  // Cisco document 200918, "Install an Expressway Series Release Key via the Web Interface and CLI".
  reboot: {
    reboot: { command: 'xCommand Boot' },
    uptime: { command: 'xStatus SystemUnit', extract: String.raw`Uptime: "?(\d+)` },
  },
  doors: peerEndpointsOf,
  watch: slowProbes,
  described: ({ nodes }) => `${nodes.length} ${nodes.length === 1 ? 'peer' : 'peers'}`,
  record: {
    script: join(import.meta.dirname, 'on-node/flight-look.py'),
    options: ({ web }) => ({ port: web.port, clusterPort }),
  },
  log: () => productLog,
  words,
  webUi(target) {
    const { username, password, login: send } = wordingFor(target)
    const serverName = certifiedName('NODE', target)
    return { ...target.web, url: `https://NODE:${target.web.port}`, serverName, labels: { username, password, send } }
  },
  readings,
  facts,
  modelled: 'Expressway X12.6 and X14',
  mayDiffer,
  // No document says where a peer stores its settings, so they are read from the console.
  configuration,
  capabilities,
  faults: [
    changeClusteringKind,
    restartedKind,
    newSoftwareKind,
    settingKind,
    replaceCertificateKind,
    mapAddressKind,
    databaseDamagedKind,
    databaseDestroyedKind,
    diagnosticLoggingKind,
  ],
  writer: (target, access) => new Administrators(target, access),
  held: heldCalls,
  async open({ cluster, story, browser, unique, willMake, destroyed }) {
    const opened = new Map<string, PeerPages>()
    const pagesOf = (node: string): PeerPages => {
      const pages =
        opened.get(node) ?? new PeerPages(cluster.target, node, browser, timeoutFactor, { access: cluster.access })
      opened.set(node, pages)
      return pages
    }
    const console = new ExpresswayConsole(cluster.access)
    return {
      given: new Expressway({ cluster, story, console, pagesOf, unique, willMake, destroyed }),
      health: signal => health(cluster, console, pagesOf, signal),
      close: async () => {
        await Promise.all([closeReadings(browser), ...Array.from(opened.values(), pages => pages.close())])
      },
    }
  },
  forAny,
  ownScenarios,
  recoveryWatch,
  rehearse: ({ cluster, story }) => new RehearsedExpressway(cluster, story),
})

/** For a dry run: it contacts no peer, and treats the first one as the primary. */
class RehearsedExpressway extends Expressway {
  constructor(cluster: Cluster<ExpresswayTarget>, story: Story) {
    super({
      cluster,
      story,
      console: {
        enter: async () => '',
        settings: async () => [],
        status: async () => ({}),
        facts: async () => ({}),
      } as unknown as ExpresswayConsole,
      pagesOf: () =>
        ({
          saveClustering: async () => '',
          clusteringFields: async () => ({}),
          clusteringLayout: async () => ({ values: {} }),
          trusted: async () => [],
          administer: async () => '',
          download: async () => ({ name: '', content: '' }),
          offers: async () => true,
          starred: async (_menus: string[], labels: string[]) => labels,
          close: async () => undefined,
        }) as unknown as PeerPages,
      unique: 'RUN',
      willMake: () => undefined,
    })
  }

  override async primary(): Promise<ClusterNode> {
    const [first] = this.cluster.nodes
    if (!first) throw new Error('the target has no nodes')
    return first
  }

  override certificate(): Promise<string> {
    return Promise.resolve('')
  }

  override enterAsRoot(): Promise<string> {
    return Promise.resolve('')
  }

  override comesBack(): Promise<void> {
    return Promise.resolve()
  }

  override wait(): Promise<void> {
    return Promise.resolve()
  }

  override addresses(): Promise<string[]> {
    return Promise.resolve(this.cluster.nodes.map(({ name }) => name))
  }

  override numberOf(node: ClusterNode): Promise<number> {
    return Promise.resolve(this.cluster.nodes.indexOf(node) + 1)
  }
}
