// Two peers lose power at once, the primary among them: no majority is needed to serve.
import { lostPeers } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

export default lostPeers('expressway/power-loss-of-two-peers', {
  title: 'When two peers lose power at once, the primary among them, the others serve on',
  rows: ['EXP-56'],
  lost: (primary, others) => [primary, ...others.slice(0, 1)],
  fault: powerOff,
  checks: ['reads-see-no-gap'],
  needs: ['power', 'fourth-peer'],
})
