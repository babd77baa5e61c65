// All Pacemaker daemons hang on the active server, so no resource is started or stopped there.
import { scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { failComponent, pacemakerDaemons } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Pacemaker hangs on the active server: one server serves, the cluster recovers when Pacemaker resumes',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => pauseProcess(active, ...pacemakerDaemons), lasts: '30s' })
  },
)
