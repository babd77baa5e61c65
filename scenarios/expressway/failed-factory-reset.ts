// A machine that was installed from its image and never upgraded has no software to reset to. It must raise an alarm
// and keep its configuration. The reset works after an upgrade, or with the software in the factory reset folder.
import {
  beforeReset,
  clearedAddresses,
  clustered,
  expectReset,
  factoryResetLines,
  followingAlarms,
  hasRoot,
  lostPeerAlarms,
  plainScenario,
  putImage,
  restart,
  save,
  upgrade,
} from 'haywire/expressway'

export default plainScenario(
  'expressway/failed-factory-reset',
  {
    title: 'Factory reset of a never-upgraded machine: an alarm and no data loss; it works once the software is there',
    destroys: 'for good',
    covers: ['EXP-52', 'EXP-73', 'EXP-74'],
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limit: '90min',
    needs: ['second-peer', 'never-upgraded', 'upgrade'],
    expectedLines: factoryResetLines,
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)

    story.stage('fault')
    await using cleared = await cluster.inject(clustered(peer, await clearedAddresses(expressway, peer)))
    await restart(expressway, peer)
    story.stage('observe')
    await expressway.expectAlarms(peer, ['15013'], {
      besides: [...lostPeerAlarms, ...followingAlarms],
      rows: ['EXP-52'],
    })
    await expressway.expectToHave(peer, change, { rows: ['EXP-52'] })

    story.stage('heal')
    await cleared.heal()
    await restart(expressway, peer)
    await upgrade(expressway, peer)
    const before = await beforeReset(expressway, peer)
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    story.stage('settle')
    await expectReset(expressway, peer, { before, change, rows: ['EXP-73'] })

    // Try the second remedy on the other machine, which has still never been upgraded.
    if (!hasRoot(cluster.target)) return
    const ofPrimary = await beforeReset(expressway, primary)
    story.stage('fault')
    await save(expressway, primary, await clearedAddresses(expressway, primary))
    await restart(expressway, primary)
    story.stage('observe')
    await expressway.expectAlarms(primary, ['15013'], {
      besides: [...lostPeerAlarms, ...followingAlarms],
      rows: ['EXP-52'],
    })
    await putImage(expressway, primary, { rows: ['EXP-74'] })
    await restart(expressway, primary)
    story.stage('settle')
    await expectReset(expressway, primary, { before: ofPrimary, change, rows: ['EXP-74'] })
  },
)
