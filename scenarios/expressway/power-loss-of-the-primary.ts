// The primary loses power and every subordinate keeps serving. Changes made on a subordinate meanwhile must be
// overwritten when the primary returns.
import { scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Primary loses power: the others keep serving, and its configuration wins when it returns',
    needs: ['second-peer', 'power'],
    uses: ['sip'],
    disruption: { failure: 'node-loss' },
    checks: ['console-as-documented'],
    covers: ['EXP-56', 'EXP-32', 'EXP-33', 'EXP-58', 'EXP-66'],
  },
  async t => {
    await losePeers(t.expressway, { rows: ['EXP-56'], lost: primary => [primary], fault: powerOff })
  },
)
