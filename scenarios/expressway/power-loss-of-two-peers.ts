// The primary and another peer lose power at the same time. The rest need no quorum to serve.
import { scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Primary and a second peer lose power at once: the others keep serving',
    needs: ['second-peer', 'power', 'fourth-peer'],
    uses: ['sip'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    checks: ['no-read-outage', 'console-as-documented'],
    covers: ['EXP-56', 'EXP-32', 'EXP-33', 'EXP-58', 'EXP-66'],
  },
  async t => {
    await losePeers(t.expressway, {
      rows: ['EXP-56'],
      lost: (primary, others) => [primary, ...others.slice(0, 1)],
      fault: powerOff,
    })
  },
)
