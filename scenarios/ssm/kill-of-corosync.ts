// Corosync is killed on the active server. Nothing then stops the standby from taking over, so the server must not just
// keep serving.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { failComponent, guardGivesUp } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Corosync killed on the active server: one server serves again, no data loss',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    expectedLines: guardGivesUp,
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => killProcess(active, 'corosync'), lasts: '20s', selfHeals: true })
  },
)
