// Somebody shuts the management VM's node down without moving the VM first: on its way down the node may let go of the lock
// before the VM has ended.
import { shutDown } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/shutdown-of-the-vms-node', {
  title: 'When the node that runs the management VM is shut down, the VM ends before another node starts it, once',
  fault: shutDown,
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  needs: ['power', 'root-shell'],
})
