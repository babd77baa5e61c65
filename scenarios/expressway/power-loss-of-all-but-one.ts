// All peers except one lose power. The survivor must keep serving for as long as they are down.
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-all-but-one', {
  title: 'All peers but one lose power: the survivor keeps serving, and all resync from the primary',
  rows: ['EXP-56'],
  lost: (primary, others) => [primary, ...others.slice(0, -1)],
  fault: powerOff,
  checks: ['reads-see-no-gap'],
  needs: ['power', 'third-peer'],
})
