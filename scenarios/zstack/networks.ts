// Verifies the networks of an installed cluster: every node reaches every other node with full-size frames.
import { expectPeersReached, plainScenario } from 'haywire/zstack'

export default plainScenario(
  'zstack/networks',
  {
    title: 'Networks of a healthy cluster: every node reaches every other node on each network, at the configured MTU',
    covers: ['ZST-02', 'ZST-05', 'ZST-07'],
    checks: ['console-as-documented'],
    limits: {},
    limit: '5min',
    needs: ['root-shell'],
  },
  zstack => expectPeersReached(zstack),
)
