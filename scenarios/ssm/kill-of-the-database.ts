// All PostgreSQL processes are killed on the active server.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { databaseKilled, databaseLoss, failComponent } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'PostgreSQL killed on the active server: one server serves again, no data loss',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    limits: { outageMs: databaseLoss },
    expectedLines: databaseKilled,
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => killProcess(active, 'postgres'), lasts: '25s', selfHeals: true })
  },
)
