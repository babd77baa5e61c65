// Consul stops on a node without the management VM. The other two nodes keep quorum, so the VM stays where it is.
import { stopService } from 'haywire/faults'
import { componentFailure, consulUnitRead } from 'haywire/zstack'

export default componentFailure('zstack/consul-stopped-on-another-node', {
  title: 'Consul stopped on a node without the management VM: no failover, no outage',
  rows: ['ZST-80'],
  fault: node => stopService(node, 'consul'),
  hits: 'another node',
  vm: 'stays',
  leavesConsul: true,
  needs: ['root-shell', consulUnitRead],
})
