// Small VMs are clustered only for resilience, not for capacity.
import { scenario } from 'haywire'
import { expectCapacity, expectToCarry } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Cluster of small VMs: no more capacity than a single peer',
    needs: ['second-peer', 'small-machines'],
    uses: ['sip'],
    disruption: 'procedure',
    checks: ['console-as-documented'],
    covers: ['EXP-04'],
    timeout: '5min',
  },
  async t => {
    const { expressway } = t
    t.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-04'] })
    await expectToCarry(expressway, 'audio calls', { rows: ['EXP-04'] })
  },
)
