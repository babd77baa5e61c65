// An Expressway-E has two network cards. A factory reset keeps the internal one and disables the other.
import {
  beforeReset,
  clearedAddresses,
  expectReset,
  factoryResetLines,
  plainScenario,
  restart,
  save,
} from 'haywire/expressway'

const scenario = plainScenario(
  'expressway/factory-reset-at-the-edge',
  {
    title: 'Factory reset of an Expressway-E: the LAN 1 address is kept, LAN 2 is removed',
    destroys: 'for good',
    covers: ['EXP-50', 'EXP-51'],
    checks: ['gui-as-documented', 'console-as-documented', 'configuration-follows-the-primary'],
    limit: '30min',
    needs: ['second-peer', 'second-network-card'],
    expectedLines: factoryResetLines,
  },
  async expressway => {
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)
    const before = await beforeReset(expressway, peer)

    expressway.story.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    expressway.story.stage('observe')
    await expectReset(expressway, peer, { before, change })
  },
)

// The reset also removes the routes of LAN 2, so the node's state is expected to change.
export default { ...scenario, promises: scenario.promises.filter(check => check !== 'nothing-left-behind') }
