// The primary's disk fills up while clients change its configuration. Once it has space again it loses power, so a
// change that was only in memory is lost on every peer.
import { message, scenario } from 'haywire'
import { expectFollowing, expectToServe } from 'haywire/expressway'
import { diskFull, powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Disk full on the primary: it keeps serving, and acknowledges no change that it cannot store',
    needs: ['second-peer', 'root-shell', 'database-disk', 'power'],
    disruption: { failure: 'disk-full' },
    covers: ['EXP-33'],
  },
  async t => {
    const { expressway, cluster, story } = t
    const primary = await expressway.primary()
    const before = await expressway.change(primary, 'before')
    await expressway.expectToHave(cluster.nodes, before)

    await using full = await cluster.inject(diskFull(primary))
    await story.step(message('step.clients-go', 'clients go on for {time}', { time: '20s' }), () =>
      full.hold('20s', story.signal),
    )
    await expressway.expectToHave(cluster.nodes, before)
    await expectToServe(expressway, [primary])
    t.stage('heal')
    await full.heal()

    t.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await expressway.answers(primary)
    await expectFollowing(expressway, primary, { changes: [before] })
  },
)
