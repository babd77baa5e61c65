// The current primary loses power, once for each node. A misconfigured standby shows when it has to serve.
import { loseThePrimary, scenario } from 'haywire'

export default scenario(
  {
    title: 'Primary loses power once for each node: failover each time',
    needs: ['power', 'second-node'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    systems: ['generic'],
  },
  async t => {
    for (let turn = 0; turn < t.cluster.dataNodes.length; turn += 1) await loseThePrimary(t)
  },
)
