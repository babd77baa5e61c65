// Cisco's capacity table is for clusters of four peers. The peers must report its figures and accept that many calls.
import { scenario } from 'haywire'
import { expectCapacity, expectToCarry } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Cluster of four: capacity matches Cisco’s table for its platform',
    needs: ['fourth-peer', 'capacity'],
    uses: ['sip'],
    disruption: 'procedure',
    checks: ['console-as-documented'],
    covers: ['EXP-05'],
    timeout: '15min',
  },
  async t => {
    const { expressway } = t
    t.stage('steady')
    await expectCapacity(expressway, { rows: ['EXP-05'] })
    for (const kind of ['audio calls', 'video calls'] as const)
      await expectToCarry(expressway, kind, { rows: ['EXP-05'] })
  },
)
