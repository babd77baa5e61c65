// Each peer reports the cluster's capacity, which with six peers is four times that of one, or five times since X14.2.
// Calls fill that many peers, and the others accept none.
import { scenario } from 'haywire'
import { expectCapacity, expectToCarry } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Cluster of six: four times the capacity of one peer, or five times since X14.2',
    needs: ['sixth-peer', 'capacity'],
    uses: ['sip'],
    disruption: 'procedure',
    checks: ['console-as-documented'],
    covers: ['EXP-03'],
    timeout: '10min',
  },
  async t => {
    const { expressway } = t
    t.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-03'] })
    await expectToCarry(expressway, 'audio calls', { rows: ['EXP-03'] })
  },
)
