// Consul stops on a node without the management VM. The other two nodes keep quorum, so the VM stays where it is.
import { scenario } from 'haywire'
import { stopService } from 'haywire/faults'
import { consulUnitRead, failComponent } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Consul stopped on a node without the management VM: no failover, no outage',
    needs: ['root-shell', consulUnitRead],
    disruption: { failure: 'degraded', affects: 'standby' },
    covers: ['ZST-80'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      rows: ['ZST-80'],
      fault: node => stopService(node, 'consul'),
      hits: 'another node',
      vm: 'stays',
      leavesConsul: true,
    })
  },
)
