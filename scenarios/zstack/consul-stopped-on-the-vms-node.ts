// Consul stops on the management VM's node, which can then no longer be sure that no other node runs the VM.
import { scenario } from 'haywire'
import { stopService } from 'haywire/faults'
import { consulUnitRead, failComponent, steadyServiceChecks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Consul stopped on the management VM's node: the VM fails over once",
    needs: ['root-shell', consulUnitRead],
    disruption: { failure: 'degraded' },
    checks: [...steadyServiceChecks, 'demotion-before-takeover'],
    covers: ['ZST-79'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      rows: ['ZST-79'],
      fault: node => stopService(node, 'consul'),
      hits: 'the node of the VM',
      vm: 'moves',
      leavesConsul: true,
    })
  },
)
