// All Pacemaker daemons are killed on the active server, which leaves its resources running unmanaged.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { failComponent, guardGivesUp, pacemakerDaemons } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Pacemaker killed on the active server: one server serves again, no data loss',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    expectedLines: guardGivesUp,
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, {
      fault: active => killProcess(active, ...pacemakerDaemons),
      lasts: '20s',
      selfHeals: true,
    })
  },
)
