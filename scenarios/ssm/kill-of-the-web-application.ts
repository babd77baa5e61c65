// The web application is killed on the active server, and the cluster restarts it.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { failComponent, webLoss } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Web application killed on the active server: it serves again within the limit',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    limits: { outageMs: webLoss },
    timeout: '8min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, {
      fault: active => killProcess(active, 'ssm-web'),
      lasts: '20s',
      selfHeals: true,
      forgets: true,
    })
  },
)
