// All nodes need the same root password during the installation of the HA suite, but not afterwards.
import { message, scenario } from 'haywire'
import {
  convergence,
  currentConfiguration,
  diskGrowth,
  expectRefused,
  hostLate,
  installer,
  moveVm,
  nodePassword,
  plannedGap,
  viewsAgree,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Root passwords differ between nodes: installing the HA suite is refused, an installed cluster keeps working',
    needs: ['workload', 'suite', 'root-shell', 'key-login'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'business-vms-run-once',
      'content-is-intact',
      'no-split-brain',
      'no-maintenance-outage',
      'no-data-loss',
      'cluster-converges',
      'every-fault-proven-and-healed',
      'no-leaked-state',
      'console-as-documented',
    ],
    limits: {
      plannedGapMs: plannedGap,
      convergenceMs: convergence,
      viewsAgreeMs: viewsAgree,
      diskGrowthMb: diskGrowth,
      hostLateMs: hostLate,
    },
    covers: ['ZST-26', 'ZST-84'],
    timeout: '6min',
    destroys: 'for a while',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [node, other] = zstack.othersThan(primary)
    const configuration = await currentConfiguration(zstack, node)

    t.stage('fault')
    await using changed = new AsyncDisposableStack()
    changed.use(await cluster.inject(nodePassword(other)))
    t.stage('observe')
    const { command, called } = installer(zstack)
    await expectRefused(zstack, node, command, {
      called,
      files: { [`a different password on ${other}`]: configuration },
      rows: ['ZST-26'],
    })
    await zstack.expectHealthy(primary, { by: node, rows: ['ZST-26'] })

    t.stage('fault')
    for (const each of cluster.nodes.filter(({ name }) => name !== other.name))
      changed.use(await cluster.inject(nodePassword(each)))
    t.stage('observe')
    await moveVm(zstack, primary, { to: other, by: 'address', rows: ['ZST-84'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-moved-vm', 'the migrated VM accepts new zones'),
      {
        check: 'no-data-loss',
        rows: ['ZST-84'],
      },
    )
    await zstack.expectHealthy(other, { by: node, within: timeouts.shown, rows: ['ZST-84'] })

    t.stage('heal')
    await changed.disposeAsync()
  },
)
