// Two subordinates are partitioned only from each other. Both must raise alarms and keep replicating from the primary.
import { message, scenario } from 'haywire'
import { expectFollowing, followingAlarms, lostPeerAlarms, ownAlarms } from 'haywire/expressway'
import { isolate } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Two subordinates partitioned from each other: both raise alarms and still replicate from the primary',
    needs: ['third-peer', 'packet-filter'],
    disruption: { failure: 'partition', affects: 'several' },
    workload: false,
    checks: ['endpoints-stay-registered'],
    exemptions: [
      {
        checks: ['endpoints-are-served'],
        during: 'fault',
        why: message('exemption.no-lookups', 'calls may fail while peers cannot look up each other’s registrations'),
      },
    ],
    covers: ['EXP-32', 'EXP-33', 'EXP-56', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, peer, lastPeer } = await expressway.roles()

    await using apart = await cluster.inject(isolate(peer, { peers: [lastPeer] }))
    await expressway.expectAlarms([peer, lastPeer], lostPeerAlarms, {
      besides: followingAlarms,
      rows: ['EXP-56'],
      within: timeouts.alarms,
    })
    const others = cluster.nodes.filter(node => node !== peer && node !== lastPeer)
    await expressway.expectAlarms(others, [], { by: ownAlarms, rows: ['EXP-56'] })
    const change = await expressway.change(primary, 'while-they-are-apart')
    await expressway.expectToHave([peer, lastPeer], change, { rows: ['EXP-33'] })

    await apart.heal()
    await expectFollowing(expressway, primary, { changes: [change] })
  },
)
