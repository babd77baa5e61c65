// Names the members that a CPU limit held back during a scenario, because Haywire's sidecars may have caused that.
import type { ScenarioView } from '../../harness/check.ts'
import { isRecord } from '../../harness/checks/analysis/evidence.ts'
import { throttlingProbe } from '../../harness/kubernetes/throttling.ts'
import { sayMs } from '../../harness/time/duration.ts'

/** The period in which the kernel enforces a limit. */
const periodMs = 100

export function throttledPods({ events }: Pick<ScenarioView, 'events'>): string[] {
  const samples = events.filter(event => event.type === 'sample').filter(({ probe }) => probe === throttlingProbe)
  const members = [...Map.groupBy(samples, ({ node }) => node)].flatMap(([node, own]) => {
    const [first, last] = own.map(({ value }) => value).filter(isRecord)
    if (!first || !last) return []
    const ms = Number(last.throttledMs) - (first.container === last.container ? Number(first.throttledMs) : 0)
    return ms < periodMs ? [] : `${node} for ${sayMs(ms - (ms % periodMs))}`
  })
  if (members.length === 0) return []
  return [
    `CPU limits throttled ${members.sort().join(', ')}; Haywire shares those limits, and may have slowed the cluster`,
  ]
}
