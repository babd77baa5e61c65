// Each peer reports the cluster's capacity, which is four times that of one peer with either four or six peers. Calls
// fill the first four peers, and the others accept none.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity',
  {
    title: 'Cluster of six: four times the capacity of one peer, as the fifth and sixth add none',
    covers: ['EXP-03'],
    checks: ['console-as-documented'],
    limit: '10min',
    needs: ['sixth-peer', 'capacity'],
    uses: ['sip'],
  },
  async expressway => {
    expressway.story.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-03'] })
    await expectToCarry(expressway, 'audio calls', { rows: ['EXP-03'] })
  },
)
