// zsha must refuse to migrate the management VM to an unknown machine, to a powered-off node or to its current node.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { addressedAs, expectMigrationRefused } from 'haywire/zstack'

/** An address reserved for documentation (RFC 5737), so no machine has it. */
const stranger = '192.0.2.99'

export default scenario(
  {
    system: 'zstack',
    title: 'Migration to an unknown machine, a powered-off node or the current node: refused, the management VM stays',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'standby', primary: 'may-move', checkSurvivors: false },
    checks: ['no-maintenance-outage'],
    covers: ['ZST-38', 'ZST-39', 'ZST-40'],
    timeout: '6min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [, lost] = zstack.othersThan(primary)
    const named = async (node: string) => (await addressedAs(cluster.access, primary.name, node, story.signal)).name

    t.stage('steady')
    await expectMigrationRefused(zstack, primary, {
      target: () => named(primary.name),
      called: message('step.node-that-runs-it', "the VM's current node"),
      words: /domain '.*' is already active/,
      rows: ['ZST-38'],
    })
    await expectMigrationRefused(zstack, primary, {
      target: async () => stranger,
      called: message('step.stranger', 'an unknown machine'),
      rows: ['ZST-39'],
    })

    await using loss = await cluster.inject(powerOff(lost))
    await expectMigrationRefused(zstack, primary, {
      target: async () => (await addressedAs(cluster.access, primary.name, lost.name, story.signal)).address,
      called: message('step.node-that-off', 'a powered-off node'),
      rows: ['ZST-40'],
    })
    await loss.heal()
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
