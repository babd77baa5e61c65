// A peer that copies from the primary loses power: the primary goes on serving, says what is wrong, and has the last word
// when the peer is back.
import { nodeLossChecks } from 'haywire/checks'
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-a-peer', {
  title: 'When a peer loses power the others serve on with two alarms, and it returns to the primary’s configuration',
  smoke: true,
  rows: ['EXP-56'],
  fault: powerOff,
  // Longer than consoles and pages may differ on whom they are in touch with.
  away: '25s',
  checks: ['no-write-fails', 'reads-see-no-gap', ...nodeLossChecks],
  needs: ['power'],
})
