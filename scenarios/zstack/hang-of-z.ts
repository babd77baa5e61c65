// The daemon z hangs on the node that runs the management VM, and renews nothing: its copy may not outlive the lock.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, daemonRead } from 'haywire/zstack'

export default componentFailure('zstack/hang-of-z', {
  title:
    'When z hangs on the node that runs the management VM, the VM ends there before it starts on another, and z that goes on leaves it there',
  fault: node => pauseProcess(node, 'z'),
  hits: 'the node of the VM',
  vm: 'moves',
  afterAMove: true,
  needs: ['root-shell', daemonRead],
})
