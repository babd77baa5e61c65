// A subordinate loses power. The primary must keep serving and raise alarms, and its configuration must win when the
// subordinate returns.
import { nodeLossChecks } from 'haywire/checks'
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-a-peer', {
  title: 'Subordinate loses power: the others keep serving with two alarms, and it resyncs from the primary',
  smoke: true,
  rows: ['EXP-56'],
  fault: powerOff,
  // Longer than the console and the web UI may disagree about which peers are connected.
  away: '25s',
  checks: ['no-write-fails', 'reads-see-no-gap', ...nodeLossChecks],
  needs: ['power'],
})
