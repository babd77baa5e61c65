// consul is stopped on a node that does not run the management VM: two of three are a majority, and nothing moves.
import { stopService } from 'haywire/faults'
import { componentFailure, consulUnitRead } from 'haywire/zstack'

export default componentFailure('zstack/consul-stopped-on-another-node', {
  title: 'When consul is stopped on a node without the management VM, clients notice nothing and nothing moves',
  rows: ['ZST-80'],
  fault: node => stopService(node, 'consul'),
  hits: 'another node',
  vm: 'stays',
  leavesConsul: true,
  needs: ['root-shell', consulUnitRead],
})
