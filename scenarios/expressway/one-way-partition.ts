// A peer receives nothing from the others but can still send, as when one fibre of a pair breaks. Both sides must treat
// that as a lost peer.
import { lostPeers } from 'haywire/expressway'
import { isolate } from 'haywire/faults'

export default lostPeers('expressway/one-way-partition', {
  title: 'One-way partition of a peer (inbound): both sides detect the loss and the recovery',
  rows: ['EXP-56'],
  fault: (node, others) => isolate(node, { peers: others, direction: 'in' }),
  runOn: true,
  cutsCalls: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['packet-filter'],
})
