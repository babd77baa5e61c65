// Who held what, when: spans of the nodes' own records, and the takeovers that follow from them.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { nodesOf, readingsOf, targetNodes, type ProbeReading } from './evidence.ts'
import type { Finding } from './findings.ts'
import { listed } from './say.ts'
import { sampleCoverageOf, notRunning, recordGapMs } from './watch.ts'

/** A recorder that does not say how long a look took may have taken a whole period, in ms. */
const recordPeriodMs = 100

/** By node, look by look, whether it held what only one may hold. A look without a value saw nothing. */
export type RoleSamples = Map<string, ProbeReading<boolean>[]>

/** A stretch of looks that all said yes. It was surely so from the end of the first to the beginning of the last. */
export interface Span {
  node: string
  /** the first and last look that said yes */
  first: ProbeReading<unknown>
  last: ProbeReading<unknown>
  /** the last look before that said no */
  notYet: ProbeReading<unknown> | undefined
}

export interface Takeover {
  from: Span
  to: Span
  /** when the one that lost it first had it again by a later takeover; Infinity if it never had */
  until: number
}

/** What the recorders on the nodes wrote down, by node, and what is missing of it. */
export interface FlightRecords<T> {
  records: Map<string, ProbeReading<T>[]>
  missing: Finding[]
  tolerated: Tolerance[]
}

/** Every node's own record; `read` gives undefined for a value that is none of this system's. */
export function recordsOf<T>(view: ScenarioView, read: (value: unknown) => T | undefined): FlightRecords<T> {
  const records = new Map<string, ProbeReading<T>[]>()
  const missing: Finding[] = []
  const tolerated: Tolerance[] = []
  for (const node of nodesOf(view)) {
    const { readings, odd } = readingsOf(view, { probe: 'flight', node }, read, recordPeriodMs)
    const seen = readings.filter(reading => reading.value !== undefined)
    records.set(node, seen)
    const excused = notRunning(view, node, seen)
    const coverage = sampleCoverageOf(view, `flight record of ${node}`, seen, { limitMs: recordGapMs, excused })
    missing.push(...odd, ...coverage.missing)
    tolerated.push(...coverage.tolerated)
  }
  // A cluster of one node is one by its target; else the others are only not known.
  if (records.size < 2 && targetNodes(view).length !== 1)
    missing.push({
      why:
        'flight records of at least two nodes are needed, ' +
        `and ${records.size === 0 ? 'no node is known' : `only ${listed([...records.keys()])} is known`}`,
      at: [],
    })
  return { records, missing, tolerated }
}

/** `holds` gives null for a value that does not tell. */
export function heldBy<T>(samples: Map<string, ProbeReading<T>[]>, holds: (value: T) => boolean | null): RoleSamples {
  return new Map(
    [...samples].map(([node, readings]) => [
      node,
      readings.map(({ value, ...sample }) => {
        const held = value === undefined ? null : holds(value)
        return held === null ? sample : { ...sample, value: held }
      }),
    ]),
  )
}

/**
 * Looks of each node that say yes in a row, none further apart than the limit. A look that saw nothing proves nothing, and
 * for a moment it does not end what the looks around it prove.
 */
export function spansOf(held: RoleSamples, limitMs: number = recordGapMs): Span[] {
  return [...held].flatMap(([node, readings]) => {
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

/** Changes of the holder, in the order in which the new ones began. */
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

/** Two nodes that held the same, and when. */
export interface Overlap {
  a: string
  b: string
  from: number
  to: number
}

/** Looks of one node that say yes and fall wholly into a stretch in which another surely held the same. */
export function overlapsOf(held: RoleSamples, limitMs: number | undefined, skewMs: number): Overlap[] {
  const spans = spansOf(held, limitMs)
  return [...held].flatMap(([node, readings]) => {
    const holding = readings.filter(({ value }) => value)
    return spans.flatMap(span => {
      if (span.node === node) return []
      const inside = holding.filter(({ t, end }) => t >= span.first.end + skewMs && end <= span.last.t - skewMs)
      const [first] = inside
      return first ? [{ a: span.node, b: node, from: first.t, to: (inside.at(-1) ?? first).end }] : []
    })
  })
}
