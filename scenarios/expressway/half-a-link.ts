// A peer hears none of the others, while they hear it: a broken fibre of two. Both sides have to see that as a loss.
import { lostPeers } from 'haywire/expressway'
import { isolate } from 'haywire/faults'

export default lostPeers('expressway/half-a-link', {
  title: 'When a peer no longer hears the others, but they hear it, both sides notice the loss and the return',
  rows: ['EXP-56'],
  fault: (node, others) => isolate(node, { peers: others, direction: 'in' }),
  runOn: true,
  cutsCalls: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['packet-filter'],
})
