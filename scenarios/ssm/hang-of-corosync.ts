// Corosync hangs on the active server: the process exists but forwards no messages.
import { message, scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { failComponent } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Corosync hangs on the active server: one server serves, the cluster re-forms when Corosync resumes',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    exemptions: [
      {
        checks: ['consistent-status'],
        during: 'fault',
        why: message('exemption.stale-status', 'a server may show an outdated status while its software is down'),
      },
    ],
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => pauseProcess(active, 'corosync'), lasts: '30s' })
  },
)
