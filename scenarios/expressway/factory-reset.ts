// A peer leaves the cluster by Cisco's procedure: its addresses are cleared, and the next restart resets it. Only the
// settings that keep it reachable may survive.
import { scenario } from 'haywire'
import {
  beforeReset,
  clearedAddresses,
  expectAnnounced,
  expectGreen,
  expectReset,
  expectSetting,
  factoryResetLines,
  followingAlarms,
  haveOptionKey,
  lostPeerAlarms,
  removePeer,
  restart,
  save,
  setting,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Factory reset of a peer: only its address, accounts, SSH keys and option keys are kept',
    needs: ['second-peer'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    expectedLines: factoryResetLines,
    covers: ['EXP-48', 'EXP-50', 'EXP-51'],
    destroys: 'for good',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const others = cluster.nodes.filter(node => node !== peer)
    const address = (await expressway.addresses(peer))[(await expressway.numberOf(peer)) - 1] ?? ''
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)
    // The default is 60.
    const set = { path: 'SIP Registration Standard Refresh Maximum', value: '50' }
    // Only a preparation: unlike t.cluster, expressway.cluster starts no stage.
    await using shorter = await expressway.cluster.inject(setting(primary, set.path, set.value))
    await expectSetting(expressway, peer, set.path, set.value)
    await haveOptionKey(expressway, peer)
    const before = await beforeReset(expressway, peer)

    t.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await expectAnnounced(expressway, peer, { isThere: true, rows: ['EXP-48'] })
    const later = await expressway.change(peer, 'after-they-were-cleared')
    await restart(expressway, peer)
    t.stage('observe')
    await expectReset(expressway, peer, { before, change, set })
    await shorter.heal()
    await expressway.expectToLack(peer, later, { by: ['console'], rows: ['EXP-50'] })
    await expressway.expectAlarms(others, lostPeerAlarms, {
      besides: followingAlarms,
      within: timeouts.alarms,
    })

    t.stage('settle')
    await removePeer(expressway, others, address)
    await expectGreen(expressway, others)
    await expressway.expectAlarms(others, [], { rows: ['EXP-50'] })
  },
)
