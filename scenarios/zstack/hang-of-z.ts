// The HA daemon z hangs on the management VM's node and stops renewing the lock. The VM must stop before it expires.
import { scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { daemonRead, failComponent, steadyServiceChecks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      "Daemon z hangs on the management VM's node: the VM stops before it starts elsewhere, no failback when z resumes",
    needs: ['root-shell', daemonRead],
    disruption: { failure: 'degraded' },
    checks: [...steadyServiceChecks, 'demotion-before-takeover'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      fault: node => pauseProcess(node, 'z'),
      hits: 'the node of the VM',
      vm: 'moves',
      afterAMove: true,
    })
  },
)
