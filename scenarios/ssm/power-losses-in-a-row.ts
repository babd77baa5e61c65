// Each server in turn loses power while it is active.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { failOverInTurn } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Each server loses power in turn while active: the standby takes over each time',
    needs: ['power'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    long: true,
  },
  async t => {
    await failOverInTurn(t.ssm, { faults: [powerOff, powerOff] })
  },
)
