// Small virtual machines are clustered for resilience alone.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity-of-small-machines',
  {
    title: 'Small virtual machines carry no more together than one of them',
    covers: ['EXP-04'],
    checks: ['console-as-documented'],
    limit: '5min',
    needs: ['second-peer', 'small-machines'],
    uses: ['sip'],
  },
  async expressway => {
    expressway.story.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-04'] })
    await expectToCarry(expressway, 'audio calls', { rows: ['EXP-04'] })
  },
)
