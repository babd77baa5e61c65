// The management VM dies while its node is well, and nobody has asked for that: it is started again.
import { killProcessWith } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/kill-of-the-vm', {
  title: 'A management VM that is killed from outside is started again, once, on whichever node',
  // Other VMs of the node are QEMU as well: this one is known by its image.
  fault: node => killProcessWith(node, 'mnvm.img', 'qemu-system-x86_64|qemu-kvm'),
  hits: 'the node of the VM',
  vm: 'starts again',
})
