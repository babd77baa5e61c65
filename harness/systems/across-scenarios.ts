// What only a whole run shows: a split brain or a failback between two scenarios, and nodes that never were primary.
import { scenariosOf, type ScenarioView } from '../check.ts'
import type { NamedVerdict } from '../checks/judge.ts'
import { targetNodes } from '../checks/analysis/evidence.ts'
import { conclude, finding, type Finding } from '../checks/analysis/findings.ts'
import { intervalsOf, isPrimaryCheck, type Interval, type PrimaryCheck } from '../checks/analysis/intervals.ts'
import { atTime } from '../checks/analysis/say.ts'
import type { History } from '../history/history.ts'
import { outlineOf } from '../history/outline.ts'
import { dataNodesOf } from '../target.ts'
import { systemIn } from './checks.ts'
import { systems } from './index.ts'

/**
 * Verdicts that belong to no scenario. Passes are omitted, so the list is usually empty. `names` restricts the checks;
 * otherwise a check applies if any scenario lists it.
 */
export function judgeBetweenScenarios(
  history: History,
  names?: readonly string[],
  views = scenariosOf(history),
): NamedVerdict[] {
  const scenarios = views.filter(({ begin }) => begin !== undefined)
  const [first] = scenarios
  if (!first) return []
  const checks = primaryChecksOf(first)
  // After a scenario that was cut short or is destructive, no primary is expected.
  const intervals = intervalsOf(history, scenarios).filter(
    ({ previous }) => previous.end?.error === undefined && checks.some(({ name }) => hasCheck(previous, name)),
  )
  const wanted = (name: string): boolean => names?.includes(name) ?? scenarios.some(view => hasCheck(view, name))
  const faultCheck = 'every-fault-proven-and-healed'
  return [
    ...checks
      .filter(({ name }) => wanted(name))
      .flatMap(check => verdictOn(check.name, { broken: intervals.flatMap(one => brokenIn(check, one)) })),
    ...((names?.includes(faultCheck) ?? true)
      ? verdictOn(faultCheck, { missing: strayFaults(history, scenarios) })
      : []),
  ]
}

/** The nodes that were not seen as primary in this scenario. Undefined if no primary was seen at all. */
export function neverPrimary(view: ScenarioView): string[] | undefined {
  const [check] = primaryChecksOf(view)
  const held = [...(check?.primaries(view).held ?? [])]
  const seen = held.flatMap(([node, samples]) => (samples.some(({ value }) => value) ? [node] : []))
  return seen.length === 0
    ? undefined
    : dataNodesOf(targetNodes(view)).flatMap(({ name }) => (seen.includes(name) ? [] : [name]))
}

function primaryChecksOf(view: ScenarioView): PrimaryCheck[] {
  const system = systemIn(view)
  return Object.hasOwn(systems, system) ? (systems[system]?.checks.filter(isPrimaryCheck) ?? []) : []
}

function hasCheck({ begin }: ScenarioView, name: string): boolean {
  return Array.isArray(begin?.promises) && begin.promises.includes(name)
}

function brokenIn(check: PrimaryCheck, interval: Interval): Finding[] {
  return check.brokenIn(interval).map(({ why, at }) => finding(`after ${interval.previous.scenario}: ${why}`, ...at))
}

/** A fault outside every scenario means that the history has lost a scenario's first line. */
function strayFaults(history: History, scenarios: readonly ScenarioView[]): Finding[] {
  const judged = new Set(scenarios.flatMap(({ events }) => outlineOf(events)))
  return outlineOf(history).flatMap(event =>
    event.type === 'fault' && event.phase === 'requested' && !judged.has(event)
      ? finding(`${event.fault} on ${event.node} ${atTime(event.t)} is in no scenario, so no check judged it`, event.t)
      : [],
  )
}

function verdictOn(
  check: string,
  { broken = [], missing = [] }: Partial<Record<'broken' | 'missing', Finding[]>>,
): NamedVerdict[] {
  const verdict = conclude({ broken, missing, seen: () => finding('') })
  return verdict.verdict === 'pass' ? [] : [{ check, ...verdict }]
}
