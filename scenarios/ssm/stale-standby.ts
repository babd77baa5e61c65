// The heartbeat network is partitioned while clients reach both servers, then the active server dies: the stale standby
// is not promoted.
import { scenario } from 'haywire'
import { isolate, powerOff } from 'haywire/faults'
import { loseActiveWithStaleStandby, writeStall } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Active server dies during a heartbeat partition: the stale standby is not promoted',
    needs: ['workload', 'recorder', 'root-shell', 'firewall', 'power'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    checks: ['nothing-stale-promoted'],
    without: ['outage-within-limit', 'no-recovery-outage', 'no-sporadic-read-errors'],
    limits: { writeStallMs: writeStall },
    timeout: '8min',
  },
  async t => {
    await loseActiveWithStaleStandby(t.ssm, {
      cutOff: standby => isolate(standby, { from: ['heartbeat'] }),
      lose: active => powerOff(active),
    })
  },
)
