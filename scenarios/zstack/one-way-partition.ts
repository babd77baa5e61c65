// The management VM's node can send to its peers but receives nothing, as when one fibre of a pair breaks. It cannot
// renew the lock.
import { scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { failComponent, storageNetwork } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "One-way partition (inbound) of the management VM's node: the VM fails over once",
    needs: ['packet-filter', 'storage-network'],
    disruption: { failure: 'partition' },
    checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      fault: node => isolate(node, { from: [storageNetwork], direction: 'in' }),
      hits: 'the node of the VM',
      vm: 'moves',
    })
  },
)
