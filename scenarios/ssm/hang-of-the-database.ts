// PostgreSQL hangs on the active server: its port accepts connections, but it never answers.
import { scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { databaseHangs, databaseKilled, failComponent, writesAfterHang } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'PostgreSQL hangs on the active server: one server serves again, no data loss',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-sporadic-write-errors'],
    limits: { outageMs: databaseHangs, writeStallMs: writesAfterHang },
    // The cluster kills the database when stopping it times out.
    expectedLines: databaseKilled,
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => pauseProcess(active, 'postgres'), lasts: '60s' })
  },
)
