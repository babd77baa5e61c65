// An Expressway-E has two network cards. A factory reset keeps the internal one and disables the other.
import { message, scenario } from 'haywire'
import { beforeReset, clearedAddresses, expectReset, factoryResetLines, restart, save } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Factory reset of an Expressway-E: the LAN 1 address is kept, LAN 2 is removed',
    needs: ['second-peer', 'second-network-card'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'console-as-documented', 'configuration-follows-the-primary'],
    exemptions: [
      {
        checks: ['no-leaked-state'],
        during: 'scenario',
        why: message('exemption.lan-2', 'the reset also removes the routes of LAN 2'),
      },
    ],
    expectedLines: factoryResetLines,
    covers: ['EXP-50', 'EXP-51'],
    destroys: 'for good',
  },
  async t => {
    const { expressway } = t
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'of-the-cluster')
    await expressway.expectToHave(peer, change)
    const before = await beforeReset(expressway, peer)

    t.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    t.stage('observe')
    await expectReset(expressway, peer, { before, change })
  },
)
