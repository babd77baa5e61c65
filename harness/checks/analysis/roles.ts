// Turns samples of the nodes' roles into spans, takeovers and overlaps.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { nodesOf, readingsOf, targetNodes, type ProbeReading } from './evidence.ts'
import type { Finding } from './findings.ts'
import { listed } from './format.ts'
import { sampleCoverageOf, notRunning, recordGapMs } from './windows.ts'

/** How long a flight sample may have taken if it does not say: one period of the recorder. */
const recordPeriodMs = 100

/** For each node, samples of whether it was primary. A failed sample has no value. */
export type RoleSamples = Map<string, ProbeReading<boolean>[]>

/**
 * Consecutive samples in which a node was primary. That is certain from the end of the first to the start of the last.
 */
export interface Span {
  node: string
  /** the first and last of those samples */
  first: ProbeReading<unknown>
  last: ProbeReading<unknown>
  /** the last earlier sample with a value */
  notYet: ProbeReading<unknown> | undefined
}

export interface Takeover {
  from: Span
  to: Span
  /** when the old primary next took the role back; Infinity if it never did */
  until: number
}

/** The flight records by node, and the gaps in them. */
export interface FlightRecords<T> {
  records: Map<string, ProbeReading<T>[]>
  missing: Finding[]
  tolerated: Tolerance[]
}

/** Reads every node's flight record. `read` returns undefined for an invalid value. */
export function recordsOf<T>(view: ScenarioView, read: (value: unknown) => T | undefined): FlightRecords<T> {
  const records = new Map<string, ProbeReading<T>[]>()
  const missing: Finding[] = []
  const tolerated: Tolerance[] = []
  for (const node of nodesOf(view)) {
    const { readings, odd: invalid } = readingsOf(view, { probe: 'flight', node }, read, recordPeriodMs)
    const seen = readings.filter(reading => reading.value !== undefined)
    records.set(node, seen)
    const excused = notRunning(view, node, seen)
    const coverage = sampleCoverageOf(view, `flight record of ${node}`, seen, { limitMs: recordGapMs, excused })
    missing.push(...invalid, ...coverage.missing)
    tolerated.push(...coverage.tolerated)
  }
  // Only the run event can say that a cluster has one node. Otherwise the other nodes are just unknown.
  if (records.size < 2 && targetNodes(view).length !== 1)
    missing.push({
      why:
        'flight records of at least two nodes are needed, ' +
        `and ${records.size === 0 ? 'no node is known' : `only ${listed([...records.keys()])} is known`}`,
      at: [],
    })
  return { records, missing, tolerated }
}

/** `showsPrimary` returns null if a value does not show the role. */
export function roleSamplesOf<T>(
  samples: Map<string, ProbeReading<T>[]>,
  showsPrimary: (value: T) => boolean | null,
): RoleSamples {
  return new Map(
    [...samples].map(([node, readings]) => [
      node,
      readings.map(({ value, ...sample }) => {
        const roles = value === undefined ? null : showsPrimary(value)
        return roles === null ? sample : { ...sample, value: roles }
      }),
    ]),
  )
}

/** The samples that have a value. */
export function answersIn<T>(samples: ProbeReading<T>[] = []): ProbeReading<T>[] {
  return samples.filter(({ value }) => value !== undefined)
}

/** A time that spans several of these samples, so that a longer gap is more than one lost sample. */
export function resolutionOf(samples: ProbeReading<unknown>[] = []): number {
  const periods = samples.slice(1).map(({ t }, index) => t - (samples[index]?.t ?? t))
  return Math.max(recordGapMs, 3 * (periods.sort((a, b) => a - b)[periods.length >> 1] ?? 0))
}

/** The node's last answer before a time; undefined if it gave none. */
export function wasPrimary(roles: RoleSamples, node: string, t: number): boolean | undefined {
  return roles.get(node)?.findLast(({ end, value }) => end <= t && value !== undefined)?.value
}

/**
 * Each node's spans as primary. A gap longer than `limitMs` ends a span. A failed sample ends it only if it comes more
 * than `recordGapMs` after the last good one.
 */
export function spansOf(roles: RoleSamples, limitMs: number = recordGapMs): Span[] {
  return [...roles].flatMap(([node, readings]) => {
    const spans: Span[] = []
    let open: Span | undefined
    let previous: ProbeReading<boolean> | undefined
    for (const reading of readings) {
      if (reading.value === undefined && open && reading.end - open.last.end <= recordGapMs) continue
      if (reading.value && open && reading.t - open.last.end <= limitMs) open.last = reading
      else if (reading.value) {
        open = { node, first: reading, last: reading, notYet: previous }
        spans.push(open)
      } else open = undefined
      if (reading.value !== undefined) previous = reading
    }
    return spans
  })
}

/** The changes of primary, in order of time. */
export function takeoversIn(spans: Span[]): Takeover[] {
  const inOrder = spans.toSorted((a, b) => a.first.t - b.first.t)
  const changes = inOrder.flatMap((to, index) => {
    const from = inOrder[index - 1]
    return from && from.node !== to.node ? [{ from, to, until: Infinity }] : []
  })
  return changes.map((change, index) => ({
    ...change,
    until: changes.slice(index + 1).find(({ to }) => to.node === change.from.node)?.to.first.t ?? Infinity,
  }))
}

/** Two nodes that were primary at the same time. */
export interface Overlap {
  a: string
  b: string
  from: number
  to: number
}

/** Finds samples in which one node was primary that lie entirely within a span of another node. */
export function overlapsOf(roles: RoleSamples, limitMs: number | undefined, skewMs: number): Overlap[] {
  const spans = spansOf(roles, limitMs)
  const terms = [...roles].flatMap(([node, readings]) => termsIn(readings).map(term => ({ node, holding: term })))
  return terms.flatMap(({ node, holding: term }) => {
    return spans.flatMap(span => {
      if (span.node === node) return []
      const inside = term.filter(({ t, end }) => t >= span.first.end + skewMs && end <= span.last.t - skewMs)
      const [first] = inside
      return first ? [{ a: span.node, b: node, from: first.t, to: (inside.at(-1) ?? first).end }] : []
    })
  })
}

/** A node's samples as primary, split wherever it said that it was not. Missing samples do not end a term. */
function termsIn(readings: ProbeReading<boolean>[]): ProbeReading<boolean>[][] {
  const terms: ProbeReading<boolean>[][] = []
  let wasPrimaryBefore = false
  for (const reading of answersIn(readings)) {
    if (reading.value && !wasPrimaryBefore) terms.push([])
    if (reading.value) terms.at(-1)?.push(reading)
    wasPrimaryBefore = reading.value === true
  }
  return terms
}
