// The management VM's node is frozen until another node runs the VM, then resumes with its own copy still running.
import { scenario } from 'haywire'
import { freezeNode } from 'haywire/faults'
import { failComponent } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's node frozen: the VM fails over, and the old copy stops as soon as the node resumes",
    needs: ['root-shell', 'freezer'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    checks: ['demotion-before-takeover', 'lost-nodes-reported'],
    timeout: '6min',
    long: true,
  },
  async t => {
    await failComponent(t.zstack, { fault: freezeNode, hits: 'the node of the VM', vm: 'moves', leavesConsul: true })
  },
)
