// The primary loses power and every subordinate keeps serving. Changes made on a subordinate meanwhile must be
// overwritten when the primary returns.
import { nodeLossChecks } from 'haywire/checks'
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-the-primary', {
  title: 'Primary loses power: the others keep serving, and its configuration wins when it returns',
  rows: ['EXP-56'],
  lost: primary => [primary],
  fault: powerOff,
  checks: ['reads-see-no-gap', ...nodeLossChecks],
  needs: ['power'],
})
