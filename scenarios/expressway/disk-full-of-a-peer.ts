// A subordinate's disk fills up. It cannot store the primary's changes, and must raise an alarm about that.
import { message, scenario } from 'haywire'
import { expectToServe, ownAlarms } from 'haywire/expressway'
import { diskFull } from 'haywire/faults'

/** The alarm "There was an error during automatic replication of configuration". */
const copyFailed = '20009'

export default scenario(
  {
    system: 'expressway',
    title: 'Disk full on a subordinate: it keeps serving, with a replication alarm until it has space and is resynced',
    needs: ['second-peer', 'slow-copies', 'root-shell', 'database-disk'],
    disruption: { failure: 'disk-full', affects: 'standby' },
    workload: false,
    covers: ['EXP-59'],
  },
  async t => {
    const { expressway, cluster, story } = t
    const { console, timeouts } = expressway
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

    t.stage('fault')
    await using full = await cluster.inject(diskFull(peer))
    const change = await expressway.change(primary, 'meanwhile')
    t.stage('observe')
    await expressway.expectAlarms(peer, [copyFailed], { rows: ['EXP-59'], within: timeouts.copy })
    await expressway.expectToHave(
      cluster.nodes.filter(node => node !== peer),
      [before, change],
    )
    await expressway.expectAlarms(primary, [], { by: ownAlarms })
    await expressway.expectToHave(peer, before)
    await expectToServe(expressway, [peer])

    t.stage('heal')
    await full.heal()
    await synchronize()
    t.stage('settle')
    await expressway.expectToHave(peer, [before, change], { rows: ['EXP-59'], within: '5s' })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-59'], within: '5s' })
  },
)
