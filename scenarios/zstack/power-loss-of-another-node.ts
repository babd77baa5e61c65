// A node without the management VM loses power: nothing happens to the VM, and the node is missed until it is back.
import { whileLost } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/power-loss-of-another-node', {
  title: 'When a node without the management VM loses power the VM stays and serves, and the node comes back by itself',
  rows: ['ZST-64', 'ZST-65'],
  fault: powerOff,
  hits: 'another node',
  vm: 'stays',
  leavesConsul: true,
  checks: whileLost,
  needs: ['power'],
})
