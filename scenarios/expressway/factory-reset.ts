// A peer leaves its cluster as the document has it: its addresses are cleared, and its restart resets it. What makes it
// reachable stays, and nothing else does.
import { clearedAddresses, removePeer, restart, save } from '../../harness/systems/expressway/clustering.ts'
import { expectGreen } from '../../harness/systems/expressway/clustering-shown.ts'
import {
  beforeReset,
  expectAnnounced,
  expectReset,
  haveOptionKey,
  resetTold,
} from '../../harness/systems/expressway/factory-reset.ts'
import { setting } from '../../harness/systems/expressway/faults/setting.ts'
import { lostPeerAlarms, followingAlarms } from '../../harness/systems/expressway/peers.ts'
import { expectSetting } from '../../harness/systems/expressway/settings-expected.ts'
import { plainScenario } from '../../harness/systems/expressway/scenario.ts'

export default plainScenario(
  'expressway/factory-reset',
  {
    title: 'A factory reset deletes a peer’s configuration, but for its address, accounts, SSH keys and option keys',
    destroys: 'for good',
    covers: ['EXP-48', 'EXP-50', 'EXP-51'],
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limit: '30min',
    needs: ['second-peer'],
    expectedLines: resetTold,
  },
  async expressway => {
    const { cluster, story, patience } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const others = cluster.nodes.filter(node => node !== peer)
    const address = (await expressway.addresses(peer))[(await expressway.numberOf(peer)) - 1] ?? ''
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)
    // By default it is 60.
    const set = { path: 'SIP Registration Standard Refresh Maximum', value: '50' }
    await using shorter = await cluster.inject(setting(primary, set.path, set.value))
    await expectSetting(expressway, peer, set.path, set.value)
    await haveOptionKey(expressway, peer)
    const before = await beforeReset(expressway, peer)

    story.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await expectAnnounced(expressway, peer, { isThere: true, rows: ['EXP-48'] })
    const later = await expressway.change(peer, 'after-they-were-cleared')
    await restart(expressway, peer)
    story.stage('observe')
    await expectReset(expressway, peer, { before, change, set })
    await shorter.heal()
    await expressway.expectToLack(peer, later, { by: ['console'], rows: ['EXP-50'] })
    await expressway.expectAlarms(others, lostPeerAlarms, {
      besides: followingAlarms,
      within: patience.alarms,
    })

    story.stage('settle')
    await removePeer(expressway, others, address)
    await expectGreen(expressway, others)
    await expressway.expectAlarms(others, [], { rows: ['EXP-50'] })
  },
)
