// Turns a system's status samples into good, bad and missing ones, and finds the first stable recovery in them.
import type { ScenarioView } from '../../check.ts'
import type { ProbeReading } from './evidence.ts'
import type { Finding } from './findings.ts'
import { classify, confirmedBad, sampleOf, takenIn, type Complaint, type Sample, type SampleRun } from './samples.ts'
import { mergeWindows, without, type TimeWindow } from './watch.ts'

/** What "healthy" means for a system. Phases are derived from it, so it must not use them. */
export interface HealthFacts<T> {
  /** the probe that reports each node's status; `limitMs` is the longest allowed gap between its samples */
  probe: string
  limitMs: number
  /** What one node's value shows to be wrong. The value is undefined if the probe failed other than by a timeout. */
  wrongOn?(node: string, value: T | undefined, nodes: number): Complaint
  /** What the values of all nodes together show to be wrong. */
  wrong?(latest: [node: string, value: T | undefined][]): Complaint
  /** Whether the value shows that its node is primary; undefined if the cluster has no such role. */
  isPrimary?(value: T, node: string): boolean | null | undefined
  looks(view: ScenarioView): { nodes: Map<string, ProbeReading<T>[]>; others: Witness[]; odd: Finding[] }
}

/** A source outside the nodes that may contradict them: a page, or the answers to clients. */
export interface Witness {
  /** the reason if it has no samples: `the web UI did not answer` */
  absent: string
  /** its samples by location; one location is enough */
  places: ProbeReading<unknown>[][]
  /** the longest allowed gap between samples */
  limitMs: number
  objections: HealthSample[]
  /** it is an endpoint for all clients, so a failover is complete only when it answers */
  servesClients?: boolean
}

export interface HealthSample {
  t: number
  /** when it was answered */
  end: number
  /** undefined if the cluster was healthy */
  why: string | undefined
  /** the location and protocol, if the witness has several: only a sample of the same one confirms it */
  source?: string
}

export interface Health {
  /** each node's status */
  nodes: Map<string, Sample[]>
  /** all sources, including those */
  sources: Sample[][]
  /** the sources that stand for all clients */
  service: Sample[][]
  /** good where the node was primary; empty if the cluster has no such role */
  primaries: Map<string, Sample[]>
}

export function healthBy<T>(facts: HealthFacts<T>, view: ScenarioView): Health {
  const { nodes: readings, others } = facts.looks(view)
  const nodes = new Map<string, Sample[]>()
  const primaries = new Map<string, Sample[]>()
  for (const [node, own] of readings) {
    const complaintOf = (reading: ProbeReading<T>): Complaint =>
      isTimeout(reading) ? null : facts.wrongOn?.(node, reading.value, readings.size)
    nodes.set(
      node,
      own.map(reading => sampleOf(reading, complaintOf(reading))),
    )
    const roles = classify(own, value => {
      const isPrimary = facts.isPrimary?.(value, node)
      return isPrimary ? undefined : isPrimary === false ? `${node} is not primary` : null
    })
    if (roles.some(({ state }) => state !== 'missing')) primaries.set(node, roles)
  }
  return {
    nodes,
    primaries,
    sources: [...nodes.values(), roundsOf(readings, facts), ...others.flatMap(sourcesIn)],
    service: others.filter(({ servesClients }) => servesClients).flatMap(sourcesIn),
  }
}

/** A recovery is stable once it has lasted this long: several samples of each node. */
export const stableMs = 5000
/** A node may look well until its cluster software notices the heal, and then restart to rejoin. */
const noticeMs = 15_000
/** A cluster that is healthy more often than this, and each time only briefly, is in a crash loop. */
const mostFalseStarts = 2

/**
 * When the first stable recovery began, in a window that opens with a heal. Every node must have been seen healthy.
 * A recovery that lasts to the end of the window counts, however short it is.
 */
export function recoveryIn(health: Pick<Health, 'nodes' | 'sources'>, window: TimeWindow): number | undefined {
  const trouble = health.sources.flatMap(source => troubleIn(takenIn(window, source), window))
  const starts = without(window, mergeWindows(trouble)).flatMap(calm => {
    const seen = [...health.nodes.values()].map(own => takenIn(calm, own).find(isGood)?.t ?? Infinity)
    const from = Math.max(calm.from, ...seen)
    return from <= calm.to ? [{ from, to: calm.to }] : []
  })
  const stable = starts.findIndex(
    ({ from, to }, index) => to === window.to || (to - from >= stableMs && (index > 0 || to - window.from >= noticeMs)),
  )
  return starts[(stable < 0 ? starts.length : stable) > mostFalseStarts ? 0 : stable]?.from
}

/** The confirmed bad samples of all sources in a window, in order of time. */
export function relapsesIn({ sources }: Pick<Health, 'sources'>, window: TimeWindow): SampleRun[] {
  return sources.flatMap(source => confirmedBad(takenIn(window, source))).sort((a, b) => a.from - b.from)
}

/** From each confirmed bad sample to the next good one. The fault itself confirms a bad first answer. */
function troubleIn(samples: Sample[], window: TimeWindow): TimeWindow[] {
  const first = samples.find(({ state }) => state !== 'missing')
  const good = samples.filter(isGood)
  return [...(first?.state === 'bad' ? [{ from: window.from, to: first.t }] : []), ...confirmedBad(samples)].map(
    ({ from, to }) => ({ from, to: good.find(({ t }) => t > to)?.t ?? window.to }),
  )
}

/** One sample whenever every node has answered anew, so that no answer confirms itself. */
function roundsOf<T>(nodes: Map<string, ProbeReading<T>[]>, facts: HealthFacts<T>): Sample[] {
  const rounds: Sample[] = []
  const round = new Map<string, ProbeReading<T>>()
  const answers = [...nodes].flatMap(([node, own]) => own.flatMap(one => (isTimeout(one) ? [] : { ...one, node })))
  for (const answer of answers.sort((a, b) => a.t - b.t)) {
    round.set(answer.node, answer)
    if (round.size < nodes.size) continue
    const all = [...round.values()]
    const taken = { t: Math.min(...all.map(({ t }) => t)), end: Math.max(...all.map(({ end }) => end)) }
    rounds.push(sampleOf(taken, facts.wrong?.([...nodes.keys()].map(node => [node, round.get(node)?.value]))))
    round.clear()
  }
  return rounds
}

function sourcesIn({ objections }: Witness): Sample[][] {
  return [...Map.groupBy(objections, ({ source }) => source).values()].map(own =>
    own.map(one => sampleOf(one, one.why)).sort((a, b) => a.t - b.t),
  )
}

const isGood = ({ state }: Sample): boolean => state === 'good'

/** A timeout says nothing about the product, because SSH itself may hang. */
const isTimeout = ({ error }: ProbeReading<unknown>): boolean => error === 'timeout'
