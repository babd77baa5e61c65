// consul is stopped on the node that runs the management VM: the node can no longer know that it is the only one.
import { stopService } from 'haywire/faults'
import { componentFailure, consulUnitRead } from 'haywire/zstack'

export default componentFailure('zstack/consul-stopped-on-the-vms-node', {
  title: 'When consul is stopped on the node that runs the management VM, the VM moves, once',
  rows: ['ZST-79'],
  fault: node => stopService(node, 'consul'),
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  needs: ['root-shell', consulUnitRead],
})
