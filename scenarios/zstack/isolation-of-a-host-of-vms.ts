// A host of business VMs is partitioned from all other machines.
import { scenario } from 'haywire'
import { isolateHost } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Host of business VMs isolated: it stops its VMs before its NeverStop VM restarts on another host',
    needs: ['firewall', 'business-vms'],
    disruption: { failure: 'partition', affects: 'standby', primary: 'may-move' },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    covers: ['ZST-76'],
    timeout: '8min',
  },
  async t => {
    await isolateHost(t.zstack, { rows: ['ZST-76'] })
  },
)
