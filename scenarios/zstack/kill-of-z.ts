// The HA daemon z dies on the management VM's node. It must restart before the other nodes notice.
import { killProcess } from 'haywire/faults'
import { componentFailure, daemonRead } from 'haywire/zstack'

export default componentFailure('zstack/kill-of-z', {
  title: "Daemon z killed on the management VM's node: the VM keeps running, no failover",
  fault: node => killProcess(node, 'z'),
  hits: 'the node of the VM',
  vm: 'stays',
  needs: ['root-shell', daemonRead],
})
