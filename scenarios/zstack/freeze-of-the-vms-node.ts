// The management VM's node is frozen until another node runs the VM, then resumes with its own copy still running.
import { freezeNode } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/freeze-of-the-vms-node', {
  title: "Management VM's node frozen: the VM fails over, and the old copy stops as soon as the node resumes",
  fault: freezeNode,
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  checks: ['lost-nodes-are-told'],
  needs: ['root-shell', 'freezer'],
})
