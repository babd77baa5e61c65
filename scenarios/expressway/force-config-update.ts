// A peer that could not copy the primary's configuration has an alarm until the next copy. An administrator who does not
// want to wait asks for it now.
import { message } from 'haywire'
import {
  administeredScenario,
  followingAlarms,
  lostPeerAlarms,
  noPrimaryAlarm,
  type ExpectOptions,
} from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default administeredScenario(
  'expressway/force-config-update',
  {
    title:
      'xCommand ForceConfigUpdate gives a peer the primary’s configuration at once: its own changes go, and so does its alarm',
    covers: ['EXP-60'],
    limit: '30min',
    needs: ['second-peer', 'slow-copies', 'power'],
  },
  async expressway => {
    const { cluster, console, story, timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    story.stage('observe')
    await expressway.expectAlarms(peer, [...lostPeerAlarms, noPrimaryAlarm], {
      besides: followingAlarms,
      within: timeouts.copy,
    })

    story.stage('heal')
    await loss.heal()
    await expressway.answers(primary)
    // Alarm 20016 may stay: only a copy ends it.
    await expressway.expectAlarms(peer, [], { besides: followingAlarms })
    // Just now, or a copy that came by itself meanwhile would have done it all.
    const change = await expressway.change(primary, 'on-the-primary')
    const own = await expressway.change(peer, 'on-a-subordinate')
    await story.step(
      message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceConfigUpdate', node: peer }),
      () => console.enter(peer, 'xCommand ForceConfigUpdate', story.signal),
    )
    story.stage('observe')
    // A page may take so long; a copy that comes by itself takes minutes.
    const atOnce: ExpectOptions = { rows: ['EXP-60'], within: '5s' }
    await expressway.expectToHave(peer, change, atOnce)
    await expressway.expectToLack(peer, own, atOnce)
    // No document says how soon: an alarm may be judged anew with the next copy alone.
    await expressway.expectAlarms(peer, [], cluster.target.twin ? atOnce : { ...atOnce, within: timeouts.copy })
  },
)
