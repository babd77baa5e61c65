// The heartbeat network is partitioned while clients reach both servers, then the active server dies: the stale standby
// is not promoted.
import { scenario } from 'haywire'
import { isolate, powerOff } from 'haywire/faults'
import { loseActiveWithStaleStandby, staleStandbyOptions } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Active server dies during a heartbeat partition: the stale standby is not promoted',
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    ...staleStandbyOptions,
  },
  async t => {
    await loseActiveWithStaleStandby(t.ssm, {
      cutOff: standby => isolate(standby, { from: ['heartbeat'] }),
      lose: active => powerOff(active),
    })
  },
)
