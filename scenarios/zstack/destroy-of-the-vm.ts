// An operator stops the management VM with `virsh destroy`. The HA suite must restart it.
import { componentFailure, virshDestroy } from 'haywire/zstack'

export default componentFailure('zstack/destroy-of-the-vm', {
  title: 'Management VM stopped with virsh destroy: it restarts once, on any node',
  rows: ['ZST-78'],
  fault: virshDestroy,
  hits: 'the node of the VM',
  vm: 'starts again',
})
