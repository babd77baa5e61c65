// A peer's database becomes unreadable. The peer raises an alarm while the others keep serving. The documented repair
// removes it from the cluster, which resets it, and restores its backup.
import { message, scenario } from 'haywire'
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
  rejoin,
  restart,
  save,
  setting,
} from 'haywire/expressway'

const databaseFailure = '15005'
const ownName = 'SystemUnit Name'
const nameInBackup = 'named-before-the-backup'

export default scenario(
  {
    system: 'expressway',
    title: 'Database corrupted on a peer: it raises an alarm, and rejoins after a restore from backup',
    needs: ['second-peer', 'root-shell'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
      'gui-as-documented',
    ],
    exemptions: [
      {
        checks: ['cluster-converges'],
        during: 'fault',
        why: message('exemption.no-wait', 'the procedure does not wait for a healthy cluster after each step'),
      },
    ],
    expectedLines: factoryResetLines,
    covers: ['EXP-62', 'EXP-72'],
    timeout: '60min',
    destroys: 'for a while',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()

    t.stage('steady')
    // A per-peer setting can only come back from the backup.
    // Only a preparation: unlike t.cluster, expressway.cluster starts no stage.
    await using named = await expressway.cluster.inject(setting(peer, ownName, nameInBackup))
    const backup = await backUp(expressway, peer)
    const change = await expressway.change(primary, 'after-the-backup')
    await expressway.expectToHave(peer, change)
    // Read these now, because the damaged peer may no longer have them.
    const addresses = await expressway.addresses(peer)

    t.stage('fault')
    await using damage = await cluster.inject(databaseDamaged(peer), { for: '60min' })
    t.stage('observe')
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

    t.stage('heal')
    await save(expressway, peer, addressFields(addresses.map(() => '')))
    await restart(expressway, peer)
    await rejoin(expressway, peer, { backup, addresses })
    await damage.heal()
    t.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-62'], within: timeouts.healthy })
    await expectSetting(expressway, peer, ownName, nameInBackup, { check: 'console-as-documented', rows: ['EXP-62'] })
    await named.heal()
    await expectFollowing(expressway, primary, { changes: [change, meanwhile] })
  },
)
