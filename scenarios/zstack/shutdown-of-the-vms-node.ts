// An operator shuts down the management VM's node without migrating the VM first. The risk is that the node releases
// the lock before the VM has stopped.
import { scenario } from 'haywire'
import { shutDown } from 'haywire/faults'
import { failComponent } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's node shut down gracefully: the VM stops before another node starts it, once",
    needs: ['power', 'root-shell'],
    disruption: { failure: 'graceful-stop' },
    checks: ['demotion-before-takeover'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, { fault: shutDown, hits: 'the node of the VM', vm: 'moves', leavesConsul: true })
  },
)
