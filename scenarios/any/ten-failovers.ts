// The primary loses power ten times: whatever one failover leaves behind adds up until it shows.
import { repeatFailure, loseThePrimary, scenario } from 'haywire'

export default scenario(
  {
    title: 'Ten failovers in a row: no slowdown, no leaked files, memory or processes',
    needs: ['power', 'root-shell', 'second-node'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    checks: ['no-failover-degradation'],
    systems: ['generic'],
  },
  async t => {
    await repeatFailure(10, t, () => loseThePrimary(t))
  },
)
