// A machine that was installed from its image and never upgraded has nothing to reset itself with: it says so, and keeps
// what it has.
import {
  beforeReset,
  clearedAddresses,
  clustered,
  expectReset,
  followingAlarms,
  hasRoot,
  lostPeerAlarms,
  plainScenario,
  putImage,
  resetTold,
  restart,
  save,
  upgrade,
} from 'haywire/expressway'

export default plainScenario(
  'expressway/failed-factory-reset',
  {
    title:
      'A factory reset of a machine that was never upgraded fails with an alarm and deletes nothing, and works after an upgrade or with the software in its folder',
    destroys: 'for good',
    covers: ['EXP-52', 'EXP-73', 'EXP-74'],
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limit: '90min',
    needs: ['second-peer', 'never-upgraded', 'upgrade'],
    expectedLines: resetTold,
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

    // The other remedy, on the other machine, which has stayed as it was.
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
