// A peer's database becomes unreadable. The peer raises an alarm while the others keep serving. The documented repair
// removes it from the cluster, which resets it, and restores its backup.
import {
  addressFields,
  backUp,
  databaseDamaged,
  expectFollowing,
  expectSetting,
  expectSnapshot,
  factoryResetLines,
  followingAlarms,
  lostPeerAlarms,
  plainScenario,
  rejoin,
  restart,
  save,
  setting,
} from 'haywire/expressway'

const databaseFailure = '15005'
const ownName = 'SystemUnit Name'
const nameInBackup = 'named-before-the-backup'

export default plainScenario(
  'expressway/database-damaged',
  {
    title: 'Database corrupted on a peer: it raises an alarm, and rejoins after a restore from backup',
    destroys: 'for a while',
    covers: ['EXP-62', 'EXP-72'],
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
      'gui-as-documented',
    ],
    limit: '60min',
    needs: ['second-peer', 'root-shell'],
    expectedLines: factoryResetLines,
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()

    story.stage('steady')
    // A per-peer setting can only come back from the backup.
    await using named = await cluster.inject(setting(peer, ownName, nameInBackup))
    const backup = await backUp(expressway, peer)
    const change = await expressway.change(primary, 'after-the-backup')
    await expressway.expectToHave(peer, change)
    // Read these now, because the damaged peer may no longer have them.
    const addresses = await expressway.addresses(peer)

    story.stage('fault')
    await using damage = await cluster.inject(databaseDamaged(peer), { for: '60min' })
    story.stage('observe')
    await expressway.answers(peer)
    await expressway.expectAlarms(peer, [databaseFailure], {
      besides: [...lostPeerAlarms, ...followingAlarms],
      rows: ['EXP-62'],
    })
    const meanwhile = await expressway.change(primary, 'meanwhile')
    await expressway.expectToHave(
      cluster.nodes.filter(node => node !== peer),
      meanwhile,
    )

    await expectSnapshot(expressway, peer, { rows: ['EXP-72'] })

    story.stage('heal')
    await save(expressway, peer, addressFields(addresses.map(() => '')))
    await restart(expressway, peer)
    await rejoin(expressway, peer, { backup, addresses })
    await damage.heal()
    story.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-62'], within: timeouts.healthy })
    await expectSetting(expressway, peer, ownName, nameInBackup, { check: 'console-as-documented', rows: ['EXP-62'] })
    await named.heal()
    await expectFollowing(expressway, primary, { changes: [change, meanwhile] })
  },
)
