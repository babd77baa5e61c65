// The node that runs the management VM hears none of the others, while they hear it, as when one fibre of a pair
// breaks. It cannot renew the lock, whatever it sends.
import { isolate } from 'haywire/faults'
import { componentFailure, storageNetwork } from 'haywire/zstack'

export default componentFailure('zstack/half-a-link', {
  title: 'When the node that runs the management VM no longer hears the others, but they hear it, the VM moves, once',
  fault: node => isolate(node, { from: [storageNetwork], direction: 'in' }),
  hits: 'the node of the VM',
  vm: 'moves',
  needs: ['packet-filter', 'storage-network'],
})
