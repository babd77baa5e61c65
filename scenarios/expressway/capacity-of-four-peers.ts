// Cisco's capacity table is for clusters of four peers. The peers must report its figures and accept that many calls.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity-of-four-peers',
  {
    title: 'Cluster of four: capacity matches Cisco’s table for its platform',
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
