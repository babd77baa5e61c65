// The primary and another peer lose power at the same time. The rest need no quorum to serve.
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-two-peers', {
  title: 'Primary and a second peer lose power at once: the others keep serving',
  rows: ['EXP-56'],
  lost: (primary, others) => [primary, ...others.slice(0, 1)],
  fault: powerOff,
  checks: ['reads-see-no-gap'],
  needs: ['power', 'fourth-peer'],
})
