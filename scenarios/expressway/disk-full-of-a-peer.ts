// A subordinate's disk fills up. It cannot store the primary's changes, and must raise an alarm about that.
import { message } from 'haywire'
import { administeredScenario, expectToServe, ownAlarms } from 'haywire/expressway'
import { diskFull } from 'haywire/faults'

/** The alarm "There was an error during automatic replication of configuration". */
const copyFailed = '20009'

export default administeredScenario(
  'expressway/disk-full-of-a-peer',
  {
    title: 'Disk full on a subordinate: it keeps serving, with a replication alarm until it has space and is resynced',
    covers: ['EXP-59'],
    checks: ['reads-see-no-gap'],
    limit: '30min',
    needs: ['second-peer', 'slow-copies', 'root-shell', 'database-disk'],
  },
  async expressway => {
    const { cluster, console, story, timeouts } = expressway
    const { primary, peer } = await expressway.roles()
    const synchronize = () =>
      story.step(
        message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceConfigUpdate', node: peer }),
        () => console.enter(peer, 'xCommand ForceConfigUpdate', story.signal),
      )
    const before = await expressway.change(primary, 'before')
    await synchronize()
    await expressway.expectToHave(cluster.nodes, before, { within: '5s' })
    await expressway.expectAlarms(cluster.nodes, [])

    story.stage('fault')
    await using full = await cluster.inject(diskFull(peer))
    const change = await expressway.change(primary, 'meanwhile')
    story.stage('observe')
    await expressway.expectAlarms(peer, [copyFailed], { rows: ['EXP-59'], within: timeouts.copy })
    await expressway.expectToHave(
      cluster.nodes.filter(node => node !== peer),
      [before, change],
    )
    await expressway.expectAlarms(primary, [], { by: ownAlarms })
    await expressway.expectToHave(peer, before)
    await expectToServe(expressway, [peer])

    story.stage('heal')
    await full.heal()
    await synchronize()
    story.stage('settle')
    await expressway.expectToHave(peer, [before, change], { rows: ['EXP-59'], within: '5s' })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-59'], within: '5s' })
  },
)
