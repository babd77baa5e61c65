// The HA suite is reinstalled over the existing one, as in an upgrade: first while it runs, then after `zsha stop` as
// the manual describes. If any node fails the installer's checks, nothing may change.
import { message, scenario } from 'haywire'
import {
  importConfig,
  convergence,
  currentConfiguration,
  diskGrowth,
  expectConfiguration,
  expectOneVersion,
  expectRefused,
  expectRunsAgain,
  expectStopped,
  expectWritten,
  hostLate,
  install,
  installer,
  reimport,
  sharedVolume,
  spareBridge,
  spareBridgeName,
  viewsAgree,
  withNameServer,
  type ClusterConfiguration,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'HA suite reinstalled as in an upgrade: configuration and platform data are kept, the management VM runs again',
    needs: ['workload', 'suite', 'root-shell'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'business-vms-run-once',
      'content-is-intact',
      'no-split-brain',
      'no-data-loss',
      'one-configuration',
      'console-as-documented',
      'gui-as-documented',
      'every-fault-proven-and-healed',
      'no-leaked-state',
    ],
    exemptions: [
      {
        checks: ['cluster-converges'],
        during: 'fault',
        why: message('exemption.no-wait', 'the procedure does not wait for a healthy cluster after each step'),
      },
    ],
    limits: { convergenceMs: convergence, viewsAgreeMs: viewsAgree, diskGrowthMb: diskGrowth, hostLateMs: hostLate },
    covers: ['ZST-09', 'ZST-15', 'ZST-25', 'ZST-27', 'ZST-35'],
    timeout: '12min',
    destroys: 'for a while',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [node, other] = zstack.othersThan(primary)
    const configuration = await currentConfiguration(zstack, node)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-before', 'the VM accepts new zones before the installation'),
      {
        check: 'no-data-loss',
      },
    )

    const refused = async (what: string, change: ClusterConfiguration, rows: string[]) => {
      const { command, called } = installer(zstack)
      t.stage('observe')
      await expectRefused(zstack, node, command, { called, files: { [what]: { ...configuration, ...change } }, rows })
      await expectConfiguration(zstack, configuration, { rows })
    }
    await refused(message('step.too-small', 'too few CPUs'), { CPU: 3 }, ['ZST-15'])

    t.stage('fault')
    await using gone = await cluster.inject(sharedVolume(other, 'gone'))
    await refused(message('step.no-image', 'no image on {node}', { node: other }), {}, ['ZST-09'])
    t.stage('heal')
    await gone.heal()
    await zstack.expectHealthy(primary, { by: other, within: timeouts.rejoined, rows: ['ZST-09'] })

    t.stage('fault')
    await using bridges = new AsyncDisposableStack()
    for (const each of cluster.nodes)
      bridges.use(await cluster.inject(spareBridge(each, { linked: each.name !== other.name })))
    await refused(
      message('step.bridge-that-has-no-link', 'a bridge that has no link on {node}', { node: other }),
      { Network: onBridge(configuration, spareBridgeName) },
      ['ZST-27'],
    )
    t.stage('heal')
    await bridges.disposeAsync()
    await zstack.expectHealthy(primary, { by: node, rows: ['ZST-27'] })

    t.stage('observe')
    await using noted = await cluster.inject(importConfig(node, {}))
    const edited = { ...configuration, ...withNameServer(configuration) }
    await install(zstack, node, { configuration: edited, by: 'zsha', rows: ['ZST-25'] })
    await expectRunsAgain(zstack, node, { rows: ['ZST-25'] })
    await expectConfiguration(zstack, edited, { rows: ['ZST-25'] })
    await reimport(zstack, node, configuration, { rows: ['ZST-35'] })

    const { path: file } = await expectWritten(zstack, node, 'zsha export-config', {
      path: '/tmp/current.config.json',
      rows: ['ZST-35'],
    })
    await expectStopped(zstack, node, { rows: ['ZST-35'] })
    await install(zstack, node, { configuration, file, rows: ['ZST-35'] })
    await expectOneVersion(zstack, node, { rows: ['ZST-35'] })

    t.stage('settle')
    await expectRunsAgain(zstack, node, { rows: ['ZST-35'] })
    await expectConfiguration(zstack, configuration, { rows: ['ZST-35'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-35'] })
    await noted.heal()
  },
)

function onBridge({ Network }: ClusterConfiguration, bridge: string): unknown[] {
  return ((Network ?? []) as object[]).map((network, index) => (index === 0 ? { ...network, Bridge: bridge } : network))
}
