// A peer loses power ten times in a row. The cluster must recover as fast each time, and the other peers must not leak
// resources.
import { message, repeatFailure, scenario } from 'haywire'
import { expectFollowing, expectGreen, followingAlarms, lostPeerAlarms, unseenMs } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Peer loses power ten times in a row: recovery stays as fast, no resource leak',
    needs: ['second-peer', 'power'],
    disruption: { failure: 'node-loss', affects: 'standby', checkSurvivors: false },
    checks: ['no-failover-degradation'],
    covers: ['EXP-32', 'EXP-33', 'EXP-56', 'EXP-58'],
    timeout: '120min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { primary, others, lastPeer: lost } = await expressway.roles()
    const running = [primary, ...others].filter(node => node !== lost)
    const changes: string[] = []

    await repeatFailure(10, expressway, async index => {
      t.stage('fault')
      await using loss = await cluster.inject(powerOff(lost))
      t.stage('observe')
      await expressway.expectAlarms(running, lostPeerAlarms, { besides: followingAlarms, rows: ['EXP-56'] })
      t.stage('heal')
      await loss.heal()
      await expressway.answers(lost)
      t.stage('settle')
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-58'] })
      await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-58'] })
      changes.push(await expressway.change(primary, `after-loss-${index + 1}`))
      await story.pause(
        message('step.cluster-has-time-to-be-seen', 'wait for the probes to sample the healthy cluster'),
        `${unseenMs}ms`,
      )
    })
    await expectFollowing(expressway, primary, { changes })
  },
)
