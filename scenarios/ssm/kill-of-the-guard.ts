// The guard, which runs the step-down and takeover timers, is killed on the active server: it restarts, and clients
// notice nothing.
import { killProcess } from 'haywire/faults'
import { componentFailure, readGap, writeStall } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-guard', {
  title: 'Guard process killed on the active server: no outage, the guard restarts automatically',
  fault: active => killProcess(active, 'ssm-guard'),
  lasts: '10s',
  outage: readGap,
  stall: writeStall,
  selfHeals: true,
})
