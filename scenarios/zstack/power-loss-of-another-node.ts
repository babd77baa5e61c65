// A node without the management VM loses power. The VM is unaffected, and the node is reported lost until it returns.
import { nodeLossChecks } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/power-loss-of-another-node', {
  title:
    'Power loss on a node without the management VM: the VM stays and keeps serving, the node rejoins automatically',
  rows: ['ZST-64', 'ZST-65'],
  fault: powerOff,
  hits: 'another node',
  vm: 'stays',
  leavesConsul: true,
  checks: nodeLossChecks,
  needs: ['power'],
})
