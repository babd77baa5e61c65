// All nodes need the same root password during the installation of the HA suite, but not afterwards.
import { message } from 'haywire'
import {
  convergence,
  currentConfiguration,
  diskGrowth,
  expectRefused,
  hostLate,
  installer,
  moveVm,
  nodePassword,
  plainScenario,
  plannedGap,
  viewsAgree,
} from 'haywire/zstack'

export default plainScenario(
  'zstack/root-passwords',
  {
    title:
      'Root passwords differ between nodes: installing the HA suite is refused, an installed cluster keeps working',
    destroys: 'for a while',
    covers: ['ZST-26', 'ZST-84'],
    checks: [
      'one-management-vm-at-a-time',
      'planned-work-interrupts-nobody',
      'no-acknowledged-zone-lost',
      'cluster-converges',
      'every-fault-proven-and-healed',
      'nothing-left-behind',
      'console-as-documented',
    ],
    limits: {
      plannedGapMs: plannedGap,
      convergenceMs: convergence,
      viewsAgreeMs: viewsAgree,
      diskGrowthMb: diskGrowth,
      hostLateMs: hostLate,
    },
    limit: '6min',
    needs: ['workload', 'suite', 'root-shell', 'key-login'],
    uses: ['recorder'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [node, other] = zstack.othersThan(primary)
    const configuration = await currentConfiguration(zstack, node)

    story.stage('fault')
    await using changed = new AsyncDisposableStack()
    changed.use(await cluster.inject(nodePassword(other)))
    story.stage('observe')
    const { command, called } = installer(zstack)
    await expectRefused(zstack, node, command, {
      called,
      files: { [`a different password on ${other}`]: configuration },
      rows: ['ZST-26'],
    })
    await zstack.expectHealthy(primary, { by: node, rows: ['ZST-26'] })

    story.stage('fault')
    for (const each of cluster.nodes.filter(({ name }) => name !== other.name))
      changed.use(await cluster.inject(nodePassword(each)))
    story.stage('observe')
    await moveVm(zstack, primary, { to: other, by: 'address', rows: ['ZST-84'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-moved-vm', 'the migrated VM accepts new zones'),
      {
        check: 'no-acknowledged-zone-lost',
        rows: ['ZST-84'],
      },
    )
    await zstack.expectHealthy(other, { by: node, within: timeouts.shown, rows: ['ZST-84'] })

    story.stage('heal')
    await changed.disposeAsync()
  },
)
