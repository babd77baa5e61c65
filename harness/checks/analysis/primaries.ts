// Finds which node was primary when, by merging each node's own record with the answers that were polled from outside.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import {
  evidenceOf,
  isRecord,
  lacks,
  nodesOf,
  memoized,
  readingsOf,
  targetNodes,
  type ProbeReading,
} from './evidence.ts'
import { ended, faultsOf, healBegan, describeFault, isPartition } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import { answersIn, roleSamplesOf, recordsOf, resolutionOf, spansOf, type RoleSamples, type Span } from './roles.ts'
import { fromTo } from './format.ts'
import { takenIn } from './samples.ts'
import { countWhile } from './sorted.ts'
import {
  gapsIn,
  sampleCoverageOf,
  notRunning,
  outOfReach,
  recordGapMs,
  observationWindowOf,
  without,
  type TimeWindow,
} from './windows.ts'

export interface RoleHistory {
  held: RoleSamples
  /** a longer gap between a node's samples ends a span; default: `recordGapMs` */
  limitMs?: number
  missing: Finding[]
  /** when a partition hid a running node from every source, while another node was primary */
  unseen?: Finding[]
  /** the tolerances that were applied to gaps in the samples */
  tolerated?: Tolerance[]
}

/** Whether a probe's value says that the node is primary; null if it cannot tell, undefined if the value is invalid. */
type RoleReader = (value: Record<string, unknown>, node: string) => unknown

export interface PrimaryProbe {
  probe: string
  /** the longest allowed gap between a node's answers */
  gapMs: number
  says: RoleReader
  /** a failed sample means "not primary", because a node that does not answer this probe serves no client */
  silenceSaysNo?: true
}

/**
 * Uses the flight records, or the probe `asked` if no flight recorder runs. That probe shows the role only indirectly,
 * so its claims count where a record has a gap, and never against the record.
 */
export function primariesBy({
  recorded,
  asked: polled,
}: {
  recorded: RoleReader
  asked: PrimaryProbe
}): (view: ScenarioView) => RoleHistory {
  return memoized(view => {
    if (lacks(view, 'recorder')) return primariesByProbe(view, polled)
    const { records, ...coverage } = recordsOf(view, value => roleIn(value, '', recorded))
    const own = roleSamplesOf(records, value => value)
    const roles = mapNodes(own, (record, node) => {
      const claims = takenIn(observationWindowOf(view), samplesOf(view, node, polled).samples).filter(
        poll => poll.value && around(poll, record).length === 0 && !isFrozen(view, node, poll),
      )
      return inOrder(record, claims)
    })
    return { held: roles, ...coverage, missing: coverage.missing.length > 0 ? coverage.missing : withoutPrimary(own) }
  })
}

/** Uses a probe, whose answers may be late, or missing from a broken node. */
export function primariesByProbe(view: ScenarioView, probe: PrimaryProbe): RoleHistory {
  return historyOf(view, new Map(nodesOf(view).map(node => [node, samplesOf(view, node, probe)])))
}

/** Merges two probes that ask the same question. Polls fill the gaps of a record, and no claim is dropped. */
export function primariesByBoth(view: ScenarioView, probes: Record<'recorded' | 'asked', PrimaryProbe>): RoleHistory {
  const records = new Map(nodesOf(view).map(node => [node, samplesOf(view, node, probes.recorded)]))
  const seesPrimary = [...records.values()].some(({ samples }) => hasClaim(samples))
  const merged = mapNodes(records, (record, node): NodeSamples => {
    const polls = samplesOf(view, node, probes.asked)
    const answers = answersIn(record.samples)
    // A recorder that misses the primary runs the command wrongly, so its "no" means nothing.
    const isBlind = !hasClaim(answers) && (answers.length === 0 || !seesPrimary || hasClaim(polls.samples))
    const invalid = [...record.odd, ...polls.odd]
    if (isBlind && polls.samples.length > 0) return { ...polls, odd: invalid }
    const added = polls.samples.filter(poll =>
      poll.value
        ? !hasClaim(around(poll, answers))
        : around(poll, answers, poll.value === undefined ? record.gapMs : recordGapMs).length === 0,
    )
    return { ...record, odd: invalid, samples: inOrder(record.samples, added) }
  })
  return historyOf(view, merged)
}

/** Reads `holds`, or uses `earlier` for records of older versions, which lack that field. */
export function holdsOr(earlier: RoleReader): RoleReader {
  return (value, node) => ('holds' in value ? value.holds : earlier(value, node))
}

interface NodeSamples extends PrimaryProbe {
  samples: ProbeReading<boolean>[]
  odd: Finding[]
}

function samplesOf(view: ScenarioView, node: string, source: PrimaryProbe): NodeSamples {
  const { readings, odd } = readingsOf(view, { probe: source.probe, node }, value => roleIn(value, node, source.says))
  const samples = readings.map(({ value = source.silenceSaysNo ? false : null, ...sample }) =>
    value === null ? sample : { ...sample, value },
  )
  return { ...source, samples, odd }
}

function historyOf(view: ScenarioView, nodes: Map<string, NodeSamples>): RoleHistory {
  const limitMs = Math.max(recordGapMs, ...[...nodes.values()].map(({ gapMs }) => gapMs))
  const roles = withoutFlickers(
    mapNodes(nodes, ({ samples }) => samples),
    limitMs,
  )
  const missing: Finding[] = []
  const tolerated: Tolerance[] = []
  for (const [node, { probe, gapMs, samples, odd: invalid }] of nodes) {
    const answers = answersIn(samples)
    const coverage = sampleCoverageOf(view, `sample of the role of ${node}`, answers, {
      limitMs: gapMs,
      excused: [
        ...(probe === 'flight' ? notRunning : outOfReach)(view, node, answers),
        ...whileImpaired(view, node, answers),
      ],
    })
    missing.push(...invalid, ...coverage.missing)
    tolerated.push(...coverage.tolerated)
  }
  if (roles.size < 2 && targetNodes(view).length !== 1)
    missing.push(finding('samples of at least two nodes are needed, but the history does not name the nodes'))
  const spans = spansOf(roles, limitMs)
  const unobserved = [...nodes].flatMap(([node, own]) => unobservedIn(view, node, own, spans))
  return {
    held: roles,
    limitMs,
    missing: missing.length > 0 ? missing : withoutPrimary(roles),
    unseen: unobserved,
    tolerated,
  }
}

/** Drops a lone "not primary" between two claims, unless another node took the role then. */
function withoutFlickers(roles: RoleSamples, limitMs: number): RoleSamples {
  const spans = spansOf(roles, limitMs)
  return mapNodes(roles, (samples, node) => {
    const flickers = new Set(
      answersIn(samples).filter(({ value }, index, answers) => {
        const [before, after] = [answers[index - 1], answers[index + 1]]
        if (value || !before?.value || !after?.value) return false
        return !spans.some(other => other.node !== node && other.first.end > before.t && other.first.t < after.end)
      }),
    )
    return samples.filter(sample => !flickers.has(sample))
  })
}

function withoutPrimary(roles: RoleSamples): Finding[] {
  return [...roles.values()].some(hasClaim)
    ? []
    : [finding('no node was ever recorded as primary, so a second primary would have been missed too')]
}

function unobservedIn(
  view: ScenarioView,
  node: string,
  { probe, gapMs, samples }: NodeSamples,
  spans: Span[],
): Finding[] {
  const remedy =
    probe === 'flight'
      ? 'The command that reports its role must answer without the other nodes'
      : 'Only a sampler on the node can see that. It needs a shell and Python there, ' +
        'and on an appliance `capabilities: { recorder: true }`'
  const partitions = faultsOf(view).filter(fault => fault.node === node && isPartition(fault))
  return partitions.flatMap(fault => {
    // A failed sample proves nothing if Haywire cannot reach the node.
    const answers = answersIn(samples).filter(
      ({ error }) => fault.effect !== 'cut-off' || !error || error === 'refused',
    )
    const partition = { from: fault.phases.proven ?? fault.began, to: Math.min(ended(fault), evidenceOf(view).last) }
    return without(partition, [...notRunning(view, node, answers), ...whileImpaired(view, node, answers)])
      .flatMap(part => {
        const seen = takenIn({ ...part, to: Math.min(part.to, healBegan(fault)) }, answers)
        return seen.length > 0
          ? gapsIn(answers, part, gapMs)
          : gapsIn([], part, probe !== 'flight' && fault.effect === 'cut-off' ? recordGapMs : resolutionOf(samples))
      })
      .filter(({ from, to }) => spans.some(other => other.node !== node && other.first.end < to && other.last.t > from))
      .map(({ from, to }) =>
        finding(
          `nothing shows whether ${node} was primary ${fromTo(from, to)}, during ${describeFault(fault)}. ${remedy}`,
          from,
          to,
        ),
      )
  })
}

/** The kernel of a frozen node may still accept connections. */
function isFrozen(view: ScenarioView, node: string, { t, end }: ProbeReading<boolean>): boolean {
  return faultsOf(view).some(one => one.node === node && one.effect === 'frozen' && one.began <= end && t <= ended(one))
}

function around<T>({ t, end }: ProbeReading<T>, samples: ProbeReading<T>[], ms = recordGapMs): ProbeReading<T>[] {
  return samples.slice(
    countWhile(samples, sample => sample.end < t - ms),
    countWhile(samples, sample => sample.t <= end + ms),
  )
}

function hasClaim(samples: ProbeReading<boolean>[]): boolean {
  return samples.some(({ value }) => value)
}

function inOrder(...sources: ProbeReading<boolean>[][]): ProbeReading<boolean>[] {
  return sources.flat().sort((a, b) => a.t - b.t)
}

function mapNodes<From, To>(nodes: Map<string, From>, map: (value: From, node: string) => To): Map<string, To> {
  return new Map([...nodes].map(([node, value]) => [node, map(value, node)]))
}

/** How long after the heal a service may need to answer the node's command again. */
const restartMs = 10_000

/**
 * A broken service may keep a node from reporting until it restarts. A node that never reports again is not tolerated.
 */
function whileImpaired(view: ScenarioView, node: string, answers: ProbeReading<boolean>[]): TimeWindow[] {
  return faultsOf(view)
    .filter(fault => fault.node === node && ['hurt', 'stopped', 'upgraded'].includes(fault.effect))
    .flatMap(fault => {
      const healed = ended(fault)
      const again = healed === Infinity ? healed : answers.find(({ t }) => t >= healed)?.t
      const back = Math.max(healed, fault.phases['proven-healed'] ?? healed) + restartMs
      return again === undefined ? [] : [{ from: fault.began, to: Math.min(again, back) }]
    })
}

function roleIn(value: unknown, node: string, readRole: RoleReader): boolean | null | undefined {
  const answer = isRecord(value) ? readRole(value, node) : undefined
  return typeof answer === 'boolean' || answer === null ? answer : undefined
}
