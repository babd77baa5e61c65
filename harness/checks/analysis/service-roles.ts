// What the nodes of a cluster with several services said about their role in each.
import type { ScenarioView } from '../../check.ts'
import { evidenceOf, isRecord, memoized } from './evidence.ts'
import { during } from './sorted.ts'
import type { TimeWindow } from './windows.ts'

export interface ServiceRole {
  t: number
  node: string | undefined
  service: string
  isPrimary: boolean
}

/** In order of time. */
export const serviceRolesOf = memoized((view): ServiceRole[] =>
  ['flight', 'word']
    .flatMap(probe => evidenceOf(view).samples.get(probe) ?? [])
    .sort((a, b) => a.t - b.t)
    .flatMap(({ t, node, value }) =>
      Object.entries(isRecord(value) && isRecord(value.services) ? value.services : {}).flatMap(
        ([service, isPrimary]) => (typeof isPrimary === 'boolean' ? { t, node, service, isPrimary } : []),
      ),
    ),
)

/** A service that this node claimed in that time, and no other node did. */
export function serviceKeptBy(view: ScenarioView, node: string, window: TimeWindow): string | undefined {
  const claims = during(window, serviceRolesOf(view)).filter(({ isPrimary }) => isPrimary)
  const byService = Map.groupBy(claims, ({ service }) => service)
  return byService.entries().find(([, all]) => all.every(claim => claim.node === node))?.[0]
}
