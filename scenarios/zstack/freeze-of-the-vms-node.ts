// The node that runs the management VM is frozen as a whole, until another runs it, and thawed: it wakes up with a copy
// of its own.
import { freezeNode } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/freeze-of-the-vms-node', {
  title:
    'When the node that runs the management VM is frozen the VM moves, and the old copy ends as soon as the node is thawed',
  fault: freezeNode,
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  checks: ['lost-nodes-are-told'],
  needs: ['root-shell', 'freezer'],
})
