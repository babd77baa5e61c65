// The HA suite is installed over the one that runs, as for an upgrade: while everything runs, and as the document has it,
// after `zsha stop`. Where one node is not fit for it nothing is installed, and everything is as it was.
import { message } from 'haywire'
import {
  configured,
  convergence,
  currentConfiguration,
  diskGrowth,
  expectConfiguration,
  expectOneVersion,
  expectRefused,
  expectSaid,
  expectStopped,
  hostLate,
  importAnew,
  install,
  installer,
  parseWritten,
  plainScenario,
  sharedVolume,
  spareBridge,
  spareBridgeName,
  viewsAgree,
  withNameServer,
  type ClusterConfiguration,
  type Zstack,
} from 'haywire/zstack'

const kept = 'no-acknowledged-zone-lost'

export default plainScenario(
  'zstack/upgrade',
  {
    title:
      'Installing the HA suite anew keeps the configuration and all that the platform knows, and the management VM runs again',
    destroys: 'for a while',
    covers: ['ZST-09', 'ZST-15', 'ZST-25', 'ZST-27', 'ZST-35'],
    checks: [
      'one-management-vm-at-a-time',
      kept,
      'one-configuration',
      'console-as-documented',
      'gui-as-documented',
      'every-fault-proven-and-healed',
      'nothing-left-behind',
    ],
    limits: {
      convergenceMs: convergence,
      viewsAgreeMs: viewsAgree,
      diskGrowthMb: diskGrowth,
      hostLateMs: hostLate,
    },
    limit: '12min',
    needs: ['workload', 'suite', 'root-shell'],
    uses: ['recorder'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const [node, other] = zstack.othersThan(holder)
    const configuration = await currentConfiguration(zstack, node)
    await zstack.expectAcknowledged(message('step.zones-acknowledged-before', 'zones are acknowledged before'), {
      check: kept,
    })

    const refused = async (what: string, change: ClusterConfiguration, rows: string[]) => {
      const { command, called } = installer(zstack)
      story.stage('observe')
      await expectRefused(zstack, node, command, { called, files: { [what]: { ...configuration, ...change } }, rows })
    }
    await refused(message('step.too-small', 'too small'), { CPU: 3 }, ['ZST-15'])

    story.stage('fault')
    await using gone = await cluster.inject(sharedVolume(other, 'gone'))
    await refused(message('step.no-image', 'no image on {node}', { node: other }), {}, ['ZST-09'])
    story.stage('heal')
    await gone.heal()
    await zstack.expectWhole(holder, { by: other, within: patience.rejoined, rows: ['ZST-09'] })

    story.stage('fault')
    await using bridges = new AsyncDisposableStack()
    for (const each of cluster.nodes)
      bridges.use(await cluster.inject(spareBridge(each, { linked: each.name !== other.name })))
    await refused(
      message('step.bridge-that-has-no-link', 'a bridge that has no link on {node}', { node: other }),
      { Network: onBridge(configuration, spareBridgeName) },
      ['ZST-27'],
    )
    story.stage('heal')
    await bridges.disposeAsync()
    await zstack.expectWhole(holder, { by: node, rows: ['ZST-27'] })

    story.stage('observe')
    await using noted = await cluster.inject(configured(node, {}))
    const edited = { ...configuration, ...withNameServer(configuration) }
    await install(zstack, node, { configuration: edited, by: 'zsha', rows: ['ZST-25'] })
    await expectRunsAgain(zstack, 'ZST-25')
    await expectConfiguration(zstack, edited, { rows: ['ZST-25'] })
    await importAnew(zstack, node, configuration, { rows: ['ZST-35'] })

    const file = '/tmp/current.config.json'
    await expectSaid(zstack, node, 'zsha export-config', {
      parse: parseWritten,
      promised: { file },
      rows: ['ZST-35'],
    })
    await expectStopped(zstack, node, { rows: ['ZST-35'] })
    await install(zstack, node, { configuration, file, rows: ['ZST-35'] })
    await expectOneVersion(zstack, node, { rows: ['ZST-35'] })

    story.stage('settle')
    await expectRunsAgain(zstack, 'ZST-35')
    await expectConfiguration(zstack, configuration, { rows: ['ZST-35'] })
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-35'] })
    await noted.heal()
  },
)

function onBridge({ Network }: ClusterConfiguration, bridge: string): unknown[] {
  return ((Network ?? []) as object[]).map((network, index) => (index === 0 ? { ...network, Bridge: bridge } : network))
}

/** On whichever node: an installation starts consul anew, and with it the search for one. */
async function expectRunsAgain(zstack: Zstack, row: string): Promise<void> {
  await zstack.expectAcknowledged(
    message('step.zones-acknowledged-after-installation', 'zones are acknowledged after the installation'),
    { check: kept, rows: [row] },
  )
  const holder = await zstack.holder()
  await zstack.expectWhole(holder, { within: zstack.patience.rejoined, rows: [row] })
}
