// The HA daemon z dies on the management VM's node. It must restart before the other nodes notice.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { daemonRead, failComponent } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Daemon z killed on the management VM's node: the VM keeps running, no failover",
    needs: ['root-shell', daemonRead],
    disruption: { failure: 'degraded', primary: 'stays' },
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, { fault: node => killProcess(node, 'z'), hits: 'the node of the VM', vm: 'stays' })
  },
)
