// The management VM's node can send to its peers but receives nothing, as when one fibre of a pair breaks. It cannot
// renew the lock.
import { isolate } from 'haywire/faults'
import { componentFailure, storageNetwork } from 'haywire/zstack'

export default componentFailure('zstack/one-way-partition', {
  title: "One-way partition (inbound) of the management VM's node: the VM fails over once",
  fault: node => isolate(node, { from: [storageNetwork], direction: 'in' }),
  hits: 'the node of the VM',
  vm: 'moves',
  needs: ['packet-filter', 'storage-network'],
})
