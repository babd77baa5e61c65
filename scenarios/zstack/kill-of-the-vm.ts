// The management VM dies unexpectedly on a healthy node. The HA suite must restart it.
import { scenario } from 'haywire'
import { killProcessWith } from 'haywire/faults'
import { failComponent, steadyServiceChecks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Management VM killed: it restarts once, on any node',
    needs: ['root-shell'],
    disruption: { failure: 'degraded' },
    checks: steadyServiceChecks,
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      // The node's other VMs are QEMU processes too, so identify this one by its image.
      fault: node => killProcessWith(node, 'mnvm.img', 'qemu-system-x86_64|qemu-kvm'),
      hits: 'the node of the VM',
      vm: 'starts again',
    })
  },
)
