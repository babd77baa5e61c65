// Verifies the networks of an installed cluster: every node reaches every other node with full-size frames.
import { scenario } from 'haywire'
import { expectLacp, expectPeersReached } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Networks of a healthy cluster: every node reaches every other node on each network, at the configured MTU',
    needs: ['root-shell'],
    disruption: 'procedure',
    checks: ['console-as-documented'],
    covers: ['ZST-02', 'ZST-05', 'ZST-06', 'ZST-07'],
    timeout: '5min',
  },
  async t => {
    const { zstack } = t
    // First, because a switch without LACP would explain lost pings.
    await expectLacp(zstack)
    await expectPeersReached(zstack)
  },
)
