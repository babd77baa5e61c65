// Each peer says how much the whole cluster carries: four times what one does, whether it has four peers or six. Calls fill
// the first four, and the others take none.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity',
  {
    title: 'A cluster carries up to four times what one peer does, and its fifth and sixth peer add nothing to that',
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
