// All peers but the last lose power: that one serves alone, for as long as it takes.
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-all-but-one', {
  title: 'The last peer that has power serves alone, and all others return to the primary’s configuration',
  rows: ['EXP-56'],
  lost: (primary, others) => [primary, ...others.slice(0, -1)],
  fault: powerOff,
  checks: ['reads-see-no-gap'],
  needs: ['power', 'third-peer'],
})
