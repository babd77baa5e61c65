// A peer loses power ten times in a row. The cluster must recover as fast each time, and the other peers must not leak
// resources.
import { repeatFailure, message } from 'haywire'
import {
  expectFollowing,
  expectGreen,
  expresswayScenario,
  followingAlarms,
  lostPeerAlarms,
  unseenMs,
} from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default expresswayScenario(
  'expressway/power-losses-in-a-row',
  {
    title: 'Peer loses power ten times in a row: recovery stays as fast, no resource leak',
    covers: ['EXP-32', 'EXP-33', 'EXP-56', 'EXP-58'],
    checks: ['last-failover-is-like-the-first', 'reads-see-no-gap'],
    limit: '120min',
    needs: ['second-peer', 'power'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, others, lastPeer: lost } = await expressway.roles()
    const running = [primary, ...others].filter(node => node !== lost)
    const changes: string[] = []

    await repeatFailure(10, expressway, async index => {
      story.stage('fault')
      await using loss = await cluster.inject(powerOff(lost))
      story.stage('observe')
      await expressway.expectAlarms(running, lostPeerAlarms, { besides: followingAlarms, rows: ['EXP-56'] })
      story.stage('heal')
      await loss.heal()
      await expressway.answers(lost)
      story.stage('settle')
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-58'] })
      changes.push(await expressway.change(primary, `after-loss-${index + 1}`))
      await story.step(
        message('step.cluster-has-time-to-be-seen', 'wait for the probes to sample the healthy cluster'),
        () => expressway.wait(`${unseenMs}ms`),
      )
    })
    await expectFollowing(expressway, primary, { changes })
  },
)
