// The primary's disk fills up while clients change its configuration. Once it has space again it loses power, so a
// change that was only in memory is lost on every peer.
import { message } from 'haywire'
import { expectFollowing, expectToServe, expresswayScenario } from 'haywire/expressway'
import { diskFull, powerOff } from 'haywire/faults'

export default expresswayScenario(
  'expressway/disk-full',
  {
    title: 'Disk full on the primary: it keeps serving, and acknowledges no change that it cannot store',
    covers: ['EXP-33'],
    limit: '30min',
    needs: ['second-peer', 'root-shell', 'database-disk', 'power'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const primary = await expressway.primary()
    const before = await expressway.change(primary, 'before')
    await expressway.expectToHave(cluster.nodes, before)

    story.stage('fault')
    await using full = await cluster.inject(diskFull(primary))
    story.stage('observe')
    await story.step(message('step.clients-go', 'clients go on for {time}', { time: '20s' }), () =>
      full.hold('20s', story.signal),
    )
    await expressway.expectToHave(cluster.nodes, before)
    await expectToServe(expressway, [primary])
    story.stage('heal')
    await full.heal()

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await expressway.answers(primary)
    await expectFollowing(expressway, primary, { changes: [before] })
  },
)
