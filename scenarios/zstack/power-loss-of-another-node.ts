// A node without the management VM loses power. The VM is unaffected, and the node is reported lost until it returns.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { failComponent } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Power loss on a node without the management VM: the VM stays and keeps serving, the node rejoins automatically',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'standby' },
    covers: ['ZST-64', 'ZST-65'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, {
      rows: ['ZST-64', 'ZST-65'],
      fault: powerOff,
      hits: 'another node',
      vm: 'stays',
      leavesConsul: true,
    })
  },
)
