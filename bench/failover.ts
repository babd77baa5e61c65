// Powers off the primary and measures the outage until the standby takes over, compared with `fping -o`.
import { scenarioOutagesByObserver } from '../harness/systems/checks.ts'
import { powerOff } from '../harness/faults/node/power-off.ts'
import { Leases } from '../harness/leases/lease.ts'
import { faultKinds } from '../harness/systems/index.ts'
import { now } from '../harness/time/clock.ts'
import { mainEndpoint, roles } from './bench.ts'
import type { Figure } from './figure.ts'
import { fping } from './fping.ts'
import type { Watched } from './watched.ts'

export async function failover(run: Watched): Promise<Figure> {
  const endpoint = mainEndpoint(run)
  const { active } = await roles(run)
  const beganAt = now(run.clock)
  const ping = fping(endpoint)
  await using _loss = await new Leases({ ...run, kinds: faultKinds }).inject(powerOff(active))
  await run.untilEndpoint(false, '10s')
  await run.untilEndpoint(true, '60s')
  const view = await run.seenSince(beganAt)
  const pingSaidMs = await ping.stop()
  const seen = scenarioOutagesByObserver(view).find(({ seenBy }) => seenBy === `${endpoint.name}-tcp from harness`)
  if (!seen) throw new Error('the failover was not seen at all')
  return {
    name: 'outage after a power loss',
    samplesMs: [seen.ms],
    shown: 1,
    primitive: { name: 'fping -o', samplesMs: [pingSaidMs] },
  }
}
