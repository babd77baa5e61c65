// The HA daemon z hangs on the management VM's node and stops renewing the lock. The VM must stop before it expires.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, daemonRead } from 'haywire/zstack'

export default componentFailure('zstack/hang-of-z', {
  title:
    "Daemon z hangs on the management VM's node: the VM stops before it starts elsewhere, no failback when z resumes",
  fault: node => pauseProcess(node, 'z'),
  hits: 'the node of the VM',
  vm: 'moves',
  afterAMove: true,
  needs: ['root-shell', daemonRead],
})
