// Somebody ends the management VM with the tool for virtual machines: it is started again.
import { componentFailure, virshDestroy } from 'haywire/zstack'

export default componentFailure('zstack/destroy-of-the-vm', {
  title: 'A management VM that is ended by virsh destroy is started again, once, on whichever node',
  rows: ['ZST-78'],
  fault: virshDestroy,
  hits: 'the node of the VM',
  vm: 'starts again',
})
