// An operator stops the management VM with `virsh destroy`. The HA suite must restart it.
import { scenario } from 'haywire'
import { failComponent, virshDestroy, steadyServiceChecks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Management VM stopped with virsh destroy: it restarts once, on any node',
    needs: ['root-shell'],
    disruption: { failure: 'degraded' },
    checks: steadyServiceChecks,
    covers: ['ZST-78'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      rows: ['ZST-78'],
      fault: virshDestroy,
      hits: 'the node of the VM',
      vm: 'starts again',
    })
  },
)
