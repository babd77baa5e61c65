// Consul stops on the management VM's node, which can then no longer be sure that no other node runs the VM.
import { stopService } from 'haywire/faults'
import { componentFailure, consulUnitRead } from 'haywire/zstack'

export default componentFailure('zstack/consul-stopped-on-the-vms-node', {
  title: "Consul stopped on the management VM's node: the VM fails over once",
  rows: ['ZST-79'],
  fault: node => stopService(node, 'consul'),
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  needs: ['root-shell', consulUnitRead],
})
