// A host of business VMs is cut off from everybody.
import { hostCutOff } from 'haywire/zstack'

export default hostCutOff('zstack/isolation-of-a-host-of-vms', {
  title: 'When a host of business VMs is cut off it ends them, and only then its NeverStop VM runs on another host',
  covers: ['ZST-76'],
})
