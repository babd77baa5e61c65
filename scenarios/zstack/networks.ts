// Verifies the networks of an installed cluster: every node reaches every other node with full-size frames.
import { expectLacp, expectPeersReached, plainScenario } from 'haywire/zstack'

export default plainScenario(
  'zstack/networks',
  {
    title: 'Networks of a healthy cluster: every node reaches every other node on each network, at the configured MTU',
    covers: ['ZST-02', 'ZST-05', 'ZST-06', 'ZST-07'],
    checks: ['console-as-documented'],
    limits: {},
    limit: '5min',
    needs: ['root-shell'],
  },
  async zstack => {
    // First, because a switch without LACP would explain lost pings.
    await expectLacp(zstack)
    await expectPeersReached(zstack)
  },
)
