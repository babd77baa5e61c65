// Breaks each failover into phases, from the nodes' roles, their logs and the clients' outage.
import { togetherMs } from '../known.ts'
import type { Row } from '../lanes.ts'
import type { FaultReport, ScenarioReport } from '../model.ts'
import { keywordIn } from './logs/meaning.ts'
import type { LogLine } from './logs/read.ts'

export interface Failover {
  /** the index of its fault in the scenario */
  fault: number
  /** the new primary */
  node: string
  phases: Phase[]
}

export interface Phase {
  /** `takeover` is detection and promotion together, if no log line separates them */
  kind: 'detection' | 'promotion' | 'takeover' | 'first-request'
  from: number
  to: number
  /** the observation that ends it */
  until: string
}

export const phaseNames: Record<Phase['kind'], string> = {
  detection: 'Detection',
  promotion: 'Promotion',
  takeover: 'Detection and promotion',
  'first-request': 'First successful request',
}

/** A failover is a node that becomes primary while a fault is in effect. `rows` cover only this scenario. */
export function failoversOf(scenario: ScenarioReport, rows: Row[], lines: LogLine[]): Failover[] {
  const { faults } = scenario
  const primaries = rows
    .filter(({ about }) => about === 'node')
    .flatMap(({ name, samples, stretches }) =>
      stretches
        .filter(({ style }) => style === 'active')
        .map(stretch => ({ ...stretch, node: samples[0]?.node ?? name })),
    )
    .sort((a, b) => a.from - b.from)
  return faults.flatMap((fault, index) => {
    const start = startOf(fault)
    const together = faults.filter(other => Math.abs(startOf(other) - start) < togetherMs)
    // The time that a person took would count as the cluster's.
    if (together[0] !== fault || fault.byHand) return []
    const next = faults.map(startOf).find(t => t >= start + togetherMs)
    const end = Math.min(next ?? Infinity, Math.max(...together.map(({ phases }) => phases.healed?.t ?? scenario.to)))
    const before = primaries.filter(({ from, to }) => from <= start && to >= start - togetherMs).map(({ node }) => node)
    const promoted = primaries.find(({ from, node }) => from > start && from <= end && !before.includes(node))
    if (!promoted) return []
    const served = servedAgain(scenario, together, promoted.from)
    // A role is sampled less often than clients write, so they may be served before the new role is seen.
    const isServedFirst = served !== undefined && served < promoted.from
    const primaryAt = isServedFirst ? served : promoted.from
    const until = isServedFirst ? `${promoted.node} served a client` : `${promoted.node} reported that it is primary`
    const others = lines.filter(({ node }) => !before.includes(node))
    const decision = decisionIn(others, start, primaryAt)
    const phases: Phase[] = decision
      ? [
          { kind: 'detection', from: start, to: decision.t, until: `${decision.node} logged “${decision.keyword}”` },
          { kind: 'promotion', from: decision.t, to: primaryAt, until },
        ]
      : [{ kind: 'takeover', from: start, to: primaryAt, until }]
    if (served !== undefined && !isServedFirst)
      phases.push({ kind: 'first-request', from: primaryAt, to: served, until: 'clients were served again' })
    return [{ fault: index, node: promoted.node, phases }]
  })
}

function startOf({ phases }: FaultReport): number {
  return (phases.requested ?? phases.proven)?.t ?? Infinity
}

/** The end of the clients' outage that this promotion ended. An outage at one node's own endpoint does not count. */
function servedAgain({ outages }: ScenarioReport, faults: FaultReport[], promotedAt: number): number | undefined {
  const ends = outages
    .filter(outage => faults.some(({ id }) => id === outage.id))
    .flatMap(outage => [outage, ...outage.sightings])
    .flatMap(({ affects, ms, from = Infinity, to = -Infinity }) =>
      (affects === 'reads' || affects === 'writes') && ms > 0 && from <= promotedAt && to >= promotedAt - togetherMs
        ? to
        : [],
    )
  return ends.length > 0 ? Math.max(...ends) : undefined
}

/** The words with which cluster software says that it has begun to replace a primary. */
const decisionWords = [
  /\b(?:promot(?:e|ed|ing)|election|elected|failover|take ?over|taking over|fenc(?:e|ed|ing))\b/i,
  /\b(?:entering|became|becoming) (?:master|leader|primary|candidate)\b/i,
]
/** A line that was also logged this shortly before the fault is routine, whatever its words. */
const routineMs = 5000

function decisionIn(lines: LogLine[], from: number, to: number): (LogLine & { keyword: string }) | undefined {
  const routine = new Set(lines.filter(({ t }) => t < from && t >= from - routineMs).map(({ pattern }) => pattern))
  return lines.flatMap(line => {
    const keyword = line.t >= from && line.t <= to && !routine.has(line.pattern) && keywordIn(line.text, decisionWords)
    return keyword ? { ...line, keyword } : []
  })[0]
}
