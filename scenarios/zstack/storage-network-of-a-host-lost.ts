// A host loses the storage of its business VMs. The platform still reaches the host, but must not treat it as healthy.
import { hostIsolation, storageNetwork } from 'haywire/zstack'

export default hostIsolation('zstack/storage-network-of-a-host-lost', {
  title: 'Only the storage network lost on a host: it stops its business VMs, and its NeverStop VM restarts elsewhere',
  covers: [],
  from: [storageNetwork],
  needs: ['storage-network'],
})
