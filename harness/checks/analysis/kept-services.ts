// A node that is deposed in one service may rightly go on committing for another.
import type { ScenarioView } from '../../check.ts'
import { evidenceOf, isRecord } from './evidence.ts'
import type { TimeWindow } from './windows.ts'

/** A service that this node claimed in that time, and no other node did. */
export function serviceKeptBy(view: ScenarioView, node: string, { from, to }: TimeWindow): string | undefined {
  const { own = [], others = [] } = Object.groupBy(
    ['flight', 'word']
      .flatMap(probe => evidenceOf(view).samples.get(probe) ?? [])
      .filter(({ t }) => from <= t && t <= to),
    sample => (sample.node === node ? 'own' : 'others'),
  )
  const disputed = new Set(others.flatMap(claimedIn))
  return own.flatMap(claimedIn).find(service => !disputed.has(service))
}

function claimedIn({ value }: { value?: unknown }): string[] {
  const services = isRecord(value) && isRecord(value.services) ? value.services : {}
  return Object.keys(services).filter(service => services[service] === true)
}
