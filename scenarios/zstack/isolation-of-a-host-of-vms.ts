// A host of business VMs is partitioned from all other machines.
import { hostIsolation } from 'haywire/zstack'

export default hostIsolation('zstack/isolation-of-a-host-of-vms', {
  title: 'Host of business VMs isolated: it stops its VMs before its NeverStop VM restarts on another host',
  covers: ['ZST-76'],
})
