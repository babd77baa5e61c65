// The web application hangs on the active server: its port accepts connections, but it serves no page.
import { scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { failComponent, webLoss } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Web application hangs on the active server: pages are served again within the limit',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    limits: { outageMs: webLoss },
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => pauseProcess(active, 'ssm-web'), lasts: '25s' })
  },
)
