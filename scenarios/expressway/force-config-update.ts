// A peer that failed to replicate the primary's configuration has an alarm until the next cycle. An administrator can
// force that cycle to run now.
import { message, scenario } from 'haywire'
import { followingAlarms, lostPeerAlarms, noPrimaryAlarm, type ExpectOptions } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'xCommand ForceConfigUpdate on a subordinate: it syncs at once, drops its own changes and clears its alarm',
    needs: ['second-peer', 'slow-copies', 'power'],
    disruption: { failure: 'node-loss', affects: 'standby', checkSurvivors: false },
    workload: false,
    exemptions: [
      {
        checks: ['no-write-fails'],
        during: 'scenario',
        why: message('exemption.no-workload', 'the scenario runs without a workload'),
      },
    ],
    covers: ['EXP-60'],
  },
  async t => {
    const { expressway, cluster, story } = t
    const { console, timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    await using loss = await cluster.inject(powerOff(primary))
    await expressway.expectAlarms(peer, [...lostPeerAlarms, noPrimaryAlarm], {
      besides: followingAlarms,
      within: timeouts.copy,
    })

    t.stage('heal')
    await loss.heal()
    await expressway.answers(primary)
    // Alarm 20016 may remain, because only a replication clears it.
    await expressway.expectAlarms(peer, [], { besides: followingAlarms })
    // Make the changes right before the command, so that a scheduled replication cannot do its work.
    const change = await expressway.change(primary, 'on-the-primary')
    const own = await expressway.change(peer, 'on-a-subordinate')
    await story.step(
      message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceConfigUpdate', node: peer }),
      () => console.enter(peer, 'xCommand ForceConfigUpdate', story.signal),
    )
    t.stage('observe')
    // Long enough for a page to load. A scheduled replication takes minutes.
    const atOnce: ExpectOptions = { rows: ['EXP-60'], within: '5s' }
    await expressway.expectToHave(peer, change, atOnce)
    await expressway.expectToLack(peer, own, atOnce)
    // No document says how soon the alarm clears. A real peer may only clear it in the next replication cycle.
    await expressway.expectAlarms(peer, [], cluster.target.twin ? atOnce : { ...atOnce, within: timeouts.copy })
  },
)
