// The daemon z dies on the node that runs the management VM: it is there again before anybody could miss it.
import { killProcess } from 'haywire/faults'
import { componentFailure, daemonRead } from 'haywire/zstack'

export default componentFailure('zstack/kill-of-z', {
  title: 'When z dies on the node that runs the management VM, the VM goes on, and nothing moves',
  fault: node => killProcess(node, 'z'),
  hits: 'the node of the VM',
  vm: 'stays',
  needs: ['root-shell', daemonRead],
})
