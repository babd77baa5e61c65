// The primary loses power: every other peer serves on, and what was changed on one of them meanwhile is gone when the
// primary is back.
import { nodeLossChecks } from 'haywire/checks'
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-the-primary', {
  title:
    'When the primary loses power the others serve on; once it is back, all have its configuration and nothing else',
  rows: ['EXP-56'],
  lost: primary => [primary],
  fault: powerOff,
  checks: ['reads-see-no-gap', ...nodeLossChecks],
  needs: ['power'],
})
