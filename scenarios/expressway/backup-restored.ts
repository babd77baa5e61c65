// A peer is beyond repair. It leaves the cluster, which triggers a factory reset, its database is destroyed, and it is
// restored from its backup.
import { message, scenario } from 'haywire'
import {
  backUp,
  clearedAddresses,
  databaseDestroyed,
  expectFollowing,
  expectSetting,
  factoryResetLines,
  rejoin,
  restart,
  save,
  setting,
} from 'haywire/expressway'

const name = 'SystemUnit Name'
const ownName = 'named-before-the-backup'

export default scenario(
  {
    system: 'expressway',
    title: 'Peer reset and restored: its own settings come from the backup, shared settings from the primary',
    needs: ['second-peer', 'root-shell'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
    ],
    exemptions: [
      {
        checks: ['cluster-converges'],
        during: 'fault',
        why: message('exemption.no-wait', 'the procedure does not wait for a healthy cluster after each step'),
      },
    ],
    expectedLines: factoryResetLines,
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-63', 'EXP-68'],
    timeout: '60min',
    destroys: 'for a while',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()

    t.stage('steady')
    // Only a preparation: unlike t.cluster, expressway.cluster starts no stage.
    await using named = await expressway.cluster.inject(setting(peer, name, ownName))
    const backup = await backUp(expressway, peer)
    const change = await expressway.change(primary, 'after-the-backup')

    const addresses = await expressway.addresses(peer)

    t.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    await using destroyed = await cluster.inject(databaseDestroyed(peer))
    await destroyed.heal()

    t.stage('heal')
    await rejoin(expressway, peer, { backup, addresses })
    t.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
    // If replication overwrote the peer's own settings, the name would be gone by now.
    await expectSetting(expressway, peer, name, ownName, {
      check: 'console-as-documented',
      rows: ['EXP-63', 'EXP-68'],
      within: timeouts.healthy,
    })
    await named.heal()
  },
)
