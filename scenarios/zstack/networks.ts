// The networks of a cluster as the installation has to leave them: everybody is reached, by frames of the full size.
import { expectPeersReached, plainScenario } from 'haywire/zstack'

export default plainScenario(
  'zstack/networks',
  {
    title: 'On each network every node reaches every other one, with frames as large as its cards say',
    covers: ['ZST-02', 'ZST-05', 'ZST-07'],
    checks: ['console-as-documented'],
    limits: {},
    limit: '5min',
    needs: ['root-shell'],
  },
  zstack => expectPeersReached(zstack),
)
