// An operator shuts down the management VM's node without migrating the VM first. The risk is that the node releases
// the lock before the VM has stopped.
import { shutDown } from 'haywire/faults'
import { componentFailure } from 'haywire/zstack'

export default componentFailure('zstack/shutdown-of-the-vms-node', {
  title: "Management VM's node shut down gracefully: the VM stops before another node starts it, once",
  fault: shutDown,
  hits: 'the node of the VM',
  vm: 'moves',
  leavesConsul: true,
  needs: ['power', 'root-shell'],
})
