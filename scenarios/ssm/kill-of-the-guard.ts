// The guard, which runs the step-down and takeover timers, is killed on the active server: it restarts, and clients
// notice nothing.
import { scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { failComponent, readGap, writeStall } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Guard process killed on the active server: no outage, the guard restarts automatically',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded' },
    checks: ['no-read-outage', 'no-sporadic-write-errors'],
    limits: { outageMs: readGap, readGapMs: readGap, writeStallMs: writeStall },
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => killProcess(active, 'ssm-guard'), lasts: '10s', selfHeals: true })
  },
)
