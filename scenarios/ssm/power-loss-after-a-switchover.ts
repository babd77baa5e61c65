// The new active server loses power after a planned switchover, so the original one must take over again.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { failOverInTurn, haStop } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Power loss after a switchover: the original active server takes over again',
    needs: ['power'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    long: true,
  },
  async t => {
    await failOverInTurn(t.ssm, { faults: [haStop, powerOff] })
  },
)
