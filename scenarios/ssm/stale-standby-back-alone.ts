// The standby is isolated, and the active server continues and then dies. When the standby reconnects, it has no peer
// to tell it that it is stale.
import { scenario } from 'haywire'
import { isolate, powerOff } from 'haywire/faults'
import { loseActiveWithStaleStandby, staleStandbyOptions } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Isolated standby reconnects after the active server died: the stale standby is not promoted',
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    ...staleStandbyOptions,
    long: true,
  },
  async t => {
    await loseActiveWithStaleStandby(t.ssm, {
      cutOff: standby => isolate(standby),
      lose: active => powerOff(active),
      backAlone: true,
    })
  },
)
