// A machine that was installed from its image and never upgraded has no software to reset to. It must raise an alarm
// and keep its configuration. The reset works after an upgrade, or with the software in the factory reset folder.
import { scenario } from 'haywire'
import {
  beforeReset,
  clearedAddresses,
  changeClustering,
  expectReset,
  factoryResetLines,
  followingAlarms,
  hasRoot,
  lostPeerAlarms,
  putImage,
  restart,
  save,
  upgrade,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Factory reset of a never-upgraded machine: an alarm and no data loss; it works once the software is there',
    needs: ['second-peer', 'never-upgraded', 'upgrade'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    expectedLines: factoryResetLines,
    covers: ['EXP-52', 'EXP-73', 'EXP-74'],
    timeout: '90min',
    destroys: 'for good',
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)

    t.stage('fault')
    await using cleared = await cluster.inject(changeClustering(peer, await clearedAddresses(expressway, peer)))
    await restart(expressway, peer)
    t.stage('observe')
    await expressway.expectAlarms(peer, ['15013'], {
      besides: [...lostPeerAlarms, ...followingAlarms],
      rows: ['EXP-52'],
    })
    await expressway.expectToHave(peer, change, { rows: ['EXP-52'] })

    t.stage('heal')
    await cleared.heal()
    await restart(expressway, peer)
    await upgrade(expressway, peer)
    const before = await beforeReset(expressway, peer)
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    t.stage('settle')
    await expectReset(expressway, peer, { before, change, rows: ['EXP-73'] })

    // Try the second remedy on the other machine, which has still never been upgraded.
    if (!hasRoot(cluster.target)) return
    const ofPrimary = await beforeReset(expressway, primary)
    t.stage('fault')
    await save(expressway, primary, await clearedAddresses(expressway, primary))
    await restart(expressway, primary)
    t.stage('observe')
    await expressway.expectAlarms(primary, ['15013'], {
      besides: [...lostPeerAlarms, ...followingAlarms],
      rows: ['EXP-52'],
    })
    await putImage(expressway, primary, { rows: ['EXP-74'] })
    await restart(expressway, primary)
    t.stage('settle')
    await expectReset(expressway, primary, { before: ofPrimary, change, rows: ['EXP-74'] })
  },
)
