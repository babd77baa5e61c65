// The primary loses power: every other peer serves on, and what was changed on one of them meanwhile is gone when the
// primary is back.
import { powerOff } from '../../harness/faults/power-off.ts'
import { lostPeers } from '../../harness/systems/expressway/lost-peers.ts'
import { whileLost } from '../../harness/systems/while-lost.ts'

export default lostPeers('expressway/power-loss-of-the-primary', {
  title:
    'When the primary loses power the others serve on; once it is back, all have its configuration and nothing else',
  rows: ['EXP-56'],
  lost: primary => [primary],
  fault: powerOff,
  checks: ['reads-see-no-gap', ...whileLost],
  needs: ['power'],
})
