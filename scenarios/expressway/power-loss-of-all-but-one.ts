// All peers except one lose power. The survivor must keep serving for as long as they are down.
import { scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'All peers but one lose power: the survivor keeps serving, and all resync from the primary',
    needs: ['second-peer', 'power', 'third-peer'],
    uses: ['sip'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    checks: ['no-read-outage', 'console-as-documented'],
    covers: ['EXP-56', 'EXP-32', 'EXP-33', 'EXP-58', 'EXP-66'],
  },
  async t => {
    await losePeers(t.expressway, {
      rows: ['EXP-56'],
      lost: (primary, others) => [primary, ...others.slice(0, -1)],
      fault: powerOff,
    })
  },
)
