// A host loses the storage of its business VMs. The platform still reaches the host, but must not treat it as healthy.
import { scenario } from 'haywire'
import { isolateHost, storageNetwork } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Only the storage network lost on a host: it stops its business VMs, and its NeverStop VM restarts elsewhere',
    needs: ['firewall', 'business-vms', 'storage-network'],
    disruption: { failure: 'partition', affects: 'standby', primary: 'may-move' },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    timeout: '8min',
  },
  async t => {
    await isolateHost(t.zstack, { from: [storageNetwork] })
  },
)
