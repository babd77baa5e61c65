// A host of business VMs loses the storage with their disks. The platform still reaches it, and must not take it for well.
import { hostCutOff, storageNetwork } from 'haywire/zstack'

export default hostCutOff('zstack/storage-network-of-a-host-lost', {
  title:
    'When a host loses only the storage network it ends its business VMs, and its NeverStop VM runs on another host',
  covers: [],
  from: [storageNetwork],
  needs: ['storage-network'],
})
