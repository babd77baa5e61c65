// Small VMs are clustered only for resilience, not for capacity.
import { expectCapacity, expectToCarry, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/capacity-of-small-machines',
  {
    title: 'Cluster of small VMs: no more capacity than a single peer',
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
