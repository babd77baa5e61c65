// Names the members that got a new container. It runs before Haywire can enter it, so its first role is unknown.
import type { ScenarioView } from '../../harness/check.ts'
import { isRecord } from '../../harness/checks/analysis/evidence.ts'
import { bootProbe } from '../../harness/leases/boot.ts'
import { sayMs } from '../../harness/time/duration.ts'

export function unobservedPods({ events }: Pick<ScenarioView, 'events'>): string[] {
  const samples = events.filter(event => event.type === 'sample')
  const members = new Set(samples.flatMap(({ probe, node }) => (probe === 'pod-address' ? (node ?? []) : [])))
  return [...members].flatMap(member => {
    const own = samples.flatMap(({ node, probe, t, value }) =>
      node === member && isRecord(value) ? { probe, t, value } : [],
    )
    const containers = own.filter(({ probe }) => probe === bootProbe)
    if (new Set(containers.map(({ value }) => value.boot)).size < 2) return []
    const roles = own.filter(({ value }) => typeof value.holds === 'boolean')
    if (roles.length === 0) return `${member} was replaced, and was not observed while its new container started`
    const times = [...containers, ...roles].map(({ t }) => t).sort((a, b) => a - b)
    const gapMs = times.reduce((longest, t, index) => Math.max(longest, t - (times[index - 1] ?? t)), 0)
    return `${member} was replaced, and its role was not observed for ${sayMs(Math.ceil(gapMs / 1000) * 1000)}, so a split brain at its start can be missed`
  })
}
