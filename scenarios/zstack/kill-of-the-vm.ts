// The management VM dies unexpectedly on a healthy node. The HA suite must restart it.
import { killProcessWith } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/kill-of-the-vm', {
  title: 'Management VM killed: it restarts once, on any node',
  // The node's other VMs are QEMU processes too, so identify this one by its image.
  fault: node => killProcessWith(node, 'mnvm.img', 'qemu-system-x86_64|qemu-kvm'),
  hits: 'the node of the VM',
  vm: 'starts again',
})
