// The product's table of capacities is one for clusters of four: they say what it has, and take as many calls.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity-of-four-peers',
  {
    title: 'A cluster of four carries what the table of capacities says for its platform',
    covers: ['EXP-05'],
    checks: ['console-as-documented'],
    limit: '15min',
    needs: ['fourth-peer', 'capacity'],
    uses: ['sip'],
  },
  async expressway => {
    expressway.story.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-05'] })
    for (const kind of ['audio calls', 'video calls'] as const)
      await expectToCarry(expressway, kind, { rows: ['EXP-05'] })
  },
)
