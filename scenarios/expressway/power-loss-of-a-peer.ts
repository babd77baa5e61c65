// A subordinate loses power. The primary must keep serving and raise alarms, and its configuration must win when the
// subordinate returns.
import { scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Subordinate loses power: the others keep serving with two alarms, and it resyncs from the primary',
    needs: ['second-peer', 'power'],
    uses: ['sip'],
    disruption: { failure: 'node-loss', affects: 'standby' },
    checks: ['console-as-documented'],
    covers: ['EXP-56', 'EXP-32', 'EXP-33', 'EXP-57', 'EXP-81', 'EXP-58', 'EXP-66'],
    smoke: true,
  },
  async t => {
    await losePeers(t.expressway, {
      rows: ['EXP-56'],
      fault: powerOff,
      // Longer than the console and the web UI may disagree about which peers are connected.
      away: '25s',
    })
  },
)
