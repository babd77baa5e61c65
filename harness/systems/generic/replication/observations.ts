// Combines the nodes' answers about their role and their upstream into observations of the direction of replication.
import type { ScenarioView } from '../../../check.ts'
import { isRecord, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { healthOf, phaseAt, type Phase } from '../../../checks/analysis/phases.ts'
import { roundsOf, sampleOf, takenIn, type Sample } from '../../../checks/analysis/samples.ts'
import { during } from '../../../checks/analysis/sorted.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { upstreamsOf, wordsOf } from '../checks/readings.ts'
import { expectedGapMs } from '../sampler/pace.ts'
import { nodesOfShards, shardsIn } from '../topology/shard-members.ts'
import { upstreamProbe, wrongAt, type Direction, type Upstream } from './direction.ts'

/** One round of answers. */
export interface Observation extends Direction {
  t: number
  end: number
  /** each node's upstream readings since the previous round; `upstreams` has only the last */
  readings: Map<string, ProbeReading<Upstream>[]>
}

/** One for each round of answers from these nodes in which exactly one was primary. */
export function observationsIn(
  view: ScenarioView,
  window: TimeWindow,
  nodes = nodesOfShards(shardsIn(view)),
): Observation[] {
  const answered = upstreamsOf(view).readings.filter(({ value }) => value !== undefined)
  const byNode = Map.groupBy(takenIn(window, answered), ({ node }) => node)
  const sources = nodes.flatMap((node): ProbeReading<Upstream | boolean>[][] => [
    byNode.get(node) ?? [],
    takenIn(window, wordsOf(view).find(own => own.node === node)?.readings ?? []).flatMap(one =>
      typeof one.value?.holds === 'boolean' ? { ...one, value: one.value.holds } : [],
    ),
  ])
  const isTwoWay = view.run?.target?.twoWayReplication === true
  return roundsOf(sources).flatMap(({ t, end, answers }, round, rounds) => {
    const [primary, ...others] = answers.flatMap(({ node, value }) => (value === true ? node : []))
    if (primary === undefined || others.length > 0) return []
    const observation = { t, end, primary, isTwoWay, upstreams: new Map(), readings: new Map() } satisfies Observation
    for (const [source, { node, value, t: to }] of answers.entries()) {
      if (!isRecord(value)) continue
      const from = rounds[round - 1]?.answers[source]?.t ?? -Infinity
      observation.upstreams.set(node, value)
      observation.readings.set(
        node,
        during({ from, to }, byNode.get(node) ?? []).filter(one => one.t > from),
      )
    }
    return observation
  })
}

/** Each node's own samples, so that a node which is asked more often than the others can confirm what it said. */
export function samplesIn(seen: Observation[]): Map<string, Sample[]> {
  const samplesOf = (node: string, round: Observation): Sample[] =>
    (round.readings.get(node) ?? []).flatMap(({ value, ...reading }, index, all) => {
      // A chain depends on another standby's answer, which must not confirm itself.
      const isChained = value?.kind === 'node' && ![node, value.name].includes(round.primary)
      return !value || (isChained && index < all.length - 1) ? [] : sampleOf(reading, wrongAt(node, value, round))
    })
  return new Map(seen[0]?.upstreams.keys().map(node => [node, seen.flatMap(round => samplesOf(node, round))]))
}

/** The node that a standby last named as its upstream, shortly before `t`. A VIP could still mean the old primary. */
export function lastNamedBy(view: ScenarioView, standby: string, t: number): string | undefined {
  const recent = during({ from: t - expectedGapMs(view, upstreamProbe), to: t }, upstreamsOf(view).readings)
  const upstream = recent.findLast(({ node }) => node === standby)?.value
  return upstream?.kind === 'node' ? upstream.name : undefined
}

/** Without the faulted nodes, and without the standbys whose chain ran through a faulted standby. */
export function amongSurvivors(view: ScenarioView, phase: Phase, to = phase.to): Observation[] {
  const before = observationsIn(view, { from: -Infinity, to: phase.episode?.requested ?? phase.from }).at(-1)
  const isAway = (node: string): boolean => {
    const { name } = phaseAt(view, phase.from, node)
    // No node counts as recovered while another has a fault, but one whose own fault is over may be the primary.
    if (name === 'rejoining') return takenIn(phase, healthOf(view).primaries.get(node) ?? []).at(-1)?.state !== 'good'
    return name === 'faulted' || name === 'failed-over'
  }
  const nodes = nodesOfShards(shardsIn(view))
  const away = new Set(nodes.filter(isAway))
  for (const lost of away)
    for (const [node, upstream] of before?.upstreams ?? [])
      if (![lost, node].includes(before?.primary ?? '') && upstream.kind === 'node' && upstream.name === lost)
        away.add(node)
  return observationsIn(
    view,
    { from: phase.from, to },
    nodes.filter(node => !away.has(node)),
  )
}
