// What cannot be done is refused with nothing moved: the management VM goes to no stranger, to no node that is off, and not
// to where it is.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { addressedAs, expectMigrationRefused, zstackScenario } from 'haywire/zstack'

/** Of nobody, anywhere: RFC 5737. */
const stranger = '192.0.2.99'

export default zstackScenario(
  'zstack/refused-migrations',
  {
    title: 'The management VM cannot be moved to a stranger, to a node that is off, or to where it runs already',
    covers: ['ZST-38', 'ZST-39', 'ZST-40'],
    checks: ['planned-work-interrupts-nobody'],
    limit: '6min',
    needs: ['power'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const [, lost] = zstack.othersThan(holder)
    const named = async (node: string) => (await addressedAs(cluster.access, holder.name, node, story.signal)).name

    story.stage('steady')
    await expectMigrationRefused(zstack, holder, {
      target: () => named(holder.name),
      called: message('step.node-that-runs-it', 'the node that runs it'),
      words: /domain '.*' is already active/,
      rows: ['ZST-38'],
    })
    await expectMigrationRefused(zstack, holder, {
      target: async () => stranger,
      called: message('step.stranger', 'a stranger'),
      rows: ['ZST-39'],
    })

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    await expectMigrationRefused(zstack, holder, {
      target: async () => (await addressedAs(cluster.access, holder.name, lost.name, story.signal)).address,
      called: message('step.node-that-off', 'a node that is off'),
      rows: ['ZST-40'],
    })
    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
