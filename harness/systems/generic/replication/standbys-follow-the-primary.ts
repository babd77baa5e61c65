// Replication runs from the current primary to every standby: before the first fault, once the cluster has failed over,
// and after each heal.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import {
  dataNodesIn,
  evidenceOf,
  isRecord,
  memoized,
  readingsOf,
  type ProbeReading,
} from '../../../checks/analysis/evidence.ts'
import { conclude, finding, violation } from '../../../checks/analysis/findings.ts'
import { noticeMs, type Transition } from '../../../checks/analysis/health.ts'
import { afterHeal, phaseAt, phasesOf, type Phase } from '../../../checks/analysis/phases.ts'
import { confirmedBad, roundsOf, sampleOf, takenIn, type Sample } from '../../../checks/analysis/samples.ts'
import { atTime, limitOf, missingLimit } from '../../../checks/analysis/say.ts'
import { during } from '../../../checks/analysis/sorted.ts'
import { judgeTransition, type JudgedTransition, type TransitionRule } from '../../../checks/analysis/transitions.ts'
import type { TimeWindow } from '../../../checks/analysis/watch.ts'
import { restartToRejoin } from '../../../checks/tolerances/rejoining.ts'
import { wordsOf } from '../checks/readings.ts'
import { expectedGapMs } from '../sampler/pace.ts'
import {
  directionCheck,
  sayDirection,
  upstreamProbe,
  wrongAt,
  wrongIn,
  type Direction,
  type Upstream,
} from './direction.ts'
import { always } from '../../../checks/rules.ts'

const expected = 'replication from the primary to every standby'

/** One round of answers. */
interface Observation extends Direction {
  t: number
  end: number
  /** each node's upstream readings since the previous round; `upstreams` has only the last */
  readings: Map<string, ProbeReading<Upstream>[]>
}

export const standbysFollowThePrimary: Check = {
  name: directionCheck,
  title: 'Standbys follow the primary',
  topic: 'replication direction',
  judges: always,
  statement:
    'Before the first fault and after each failover or recovery, every standby replicates from the current primary, ' +
    'and the primary from nobody.',
  bounds: ['convergenceMs'],
  tolerances: [restartToRejoin],
  needs: ['upstream'],
  optIn: 'upstream',
  applies: () => false,
  judge(view) {
    const limit = limitOf(view, 'convergenceMs')
    if (!limit) return unknown(missingLimit('convergenceMs'))
    const { baseline, cluster } = phasesOf(view)
    const rule = { expected, limit, probe: upstreamProbe, gapMs: expectedGapMs(view, upstreamProbe) }
    const heals = cluster.episodes.map(episode => afterHeal(view, episode)).filter(({ from, to }) => from < to)
    const last = heals.find(({ to }) => to === evidenceOf(view).last)
    const judged = [
      { ...judgeBaseline(observationsIn(view, baseline)), isDue: true },
      ...cluster.phases
        .filter(({ name }) => name === 'failed-over')
        .map(phase => ({
          ...judgeTerms(view, { ...phase, returning: [] }, amongSurvivors(view, phase), {
            ...rule,
            since: 'the failover',
          }),
          isDue: phase.to - phase.from > noticeMs,
        })),
      // Between two faults, the scenario's own assertion waits for the direction if the cluster has time to recover.
      ...heals.map(heal => ({
        ...judgeTerms(view, heal, observationsIn(view, heal), { ...rule, since: 'the heal' }),
        isDue: heal === last,
      })),
    ]
    const right = [baseline, ...heals].flatMap(
      window => observationsIn(view, window).findLast(one => !wrongIn(one)) ?? [],
    )
    return conclude({
      broken: judged.flatMap(({ broken }) => broken),
      tolerated: [judged.some(({ hasRestarted }) => hasRestarted) && restartToRejoin],
      missing: [
        ...upstreamsOf(view).odd,
        ...judged.flatMap(({ missing, isDue }) => (isDue ? missing : [])),
        ...(last ? [] : [finding('there was no recovery to check')]),
      ],
      seen: () => {
        const changes = right.map(sayDirection).filter((said, index, all) => said !== all[index - 1])
        return finding(
          `replication ran ${changes.join(', then ')}${changes.length === 1 ? ', before and after' : ''}`,
          ...right.map(({ t }) => t),
        )
      },
    })
  },
}

/** Whether a running scenario has failed over, and its surviving standbys do not yet follow the new primary. */
export function awaitsStandbys(view: ScenarioView): boolean {
  const phase = phaseAt(view, Infinity)
  if (phase.name !== 'failed-over' || upstreamsOf(view).readings.length === 0) return false
  const last = amongSurvivors(view, phase).at(-1)
  return !last || wrongIn(last) !== undefined
}

const upstreamsOf = memoized(view => readingsOf(view, { probe: upstreamProbe }, readUpstream))

function readUpstream(value: unknown): Upstream | undefined {
  if (!isRecord(value)) return undefined
  const { kind, name } = value
  if (kind === 'none') return { kind }
  const isNamed = kind === 'node' || kind === 'endpoint' || kind === 'unknown'
  return isNamed && typeof name === 'string' ? { kind, name } : undefined
}

/** One for each round of answers from these nodes in which exactly one was primary. */
function observationsIn(view: ScenarioView, window: TimeWindow, nodes = dataNodesIn(view)): Observation[] {
  const answered = upstreamsOf(view).readings.filter(({ value }) => value !== undefined)
  const byNode = Map.groupBy(takenIn(window, answered), ({ node }) => node)
  const sources = nodes.flatMap((node): ProbeReading<Upstream | boolean>[][] => [
    byNode.get(node) ?? [],
    takenIn(window, wordsOf(view).find(own => own.node === node)?.readings ?? []).flatMap(one =>
      typeof one.value?.holds === 'boolean' ? { ...one, value: one.value.holds } : [],
    ),
  ])
  return roundsOf(sources).flatMap(({ t, end, answers }, round, rounds) => {
    const [primary, ...others] = answers.flatMap(({ node, value }) => (value === true ? node : []))
    if (primary === undefined || others.length > 0) return []
    const observation = { t, end, primary, upstreams: new Map(), readings: new Map() } satisfies Observation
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
function samplesIn(seen: Observation[]): Map<string, Sample[]> {
  const samplesOf = (node: string, round: Observation): Sample[] =>
    (round.readings.get(node) ?? []).flatMap(({ value, ...reading }, index, all) => {
      // A chain depends on another standby's answer, which must not confirm itself.
      const isChained = value?.kind === 'node' && ![node, value.name].includes(round.primary)
      return !value || (isChained && index < all.length - 1) ? [] : sampleOf(reading, wrongAt(node, value, round))
    })
  return new Map(seen[0]?.upstreams.keys().map(node => [node, seen.flatMap(round => samplesOf(node, round))]))
}

/** Without the faulted nodes, and without the standbys whose chain ran through a faulted standby. */
function amongSurvivors(view: ScenarioView, phase: Phase): Observation[] {
  const before = observationsIn(view, { from: -Infinity, to: phase.episode?.requested ?? phase.from }).at(-1)
  const away = new Set(
    dataNodesIn(view).filter(node => !['healthy', 'recovered'].includes(phaseAt(view, phase.from, node).name)),
  )
  for (const lost of away)
    for (const [node, upstream] of before?.upstreams ?? [])
      if (lost !== before?.primary && upstream.kind === 'node' && upstream.name === lost) away.add(node)
  return observationsIn(
    view,
    phase,
    dataNodesIn(view).filter(node => !away.has(node)),
  )
}

function judgeBaseline(seen: Observation[]): JudgedTransition {
  const samples = seen.map(one => sampleOf(one, wrongIn(one)))
  const last = samples.at(-1)
  if (last && confirmedBad(samples).at(-1)?.to === last.t)
    return {
      broken: [violation(expected, `before the first fault, ${last.why} (${atTime(last.t)})`, last.t)],
      missing: [],
    }
  return samples.some(({ state }) => state === 'good')
    ? { broken: [], missing: [] }
    : unseen('before the first fault', last?.why)
}

/** If the cluster moves the primary role by itself, the transition starts again. */
function judgeTerms(
  view: ScenarioView,
  window: Transition,
  seen: Observation[],
  rule: TransitionRule,
): JudgedTransition {
  const [first] = seen
  if (!first) return unseen(`after ${rule.since} ${atTime(window.from)}`)
  const moved = seen.find(({ primary }) => primary !== first.primary)
  const term = seen.filter(({ t }) => t < (moved?.t ?? Infinity))
  const nodes = samplesIn(term)
  const health = { nodes, sources: [...nodes.values()], service: [], primaries: new Map() }
  if (!moved) return judgeTransition(view, health, window, rule)
  // Standbys may let go of the old primary before it steps down.
  const handover = term.findLast(one => !wrongIn(one)) ?? term.at(-1) ?? first
  const next = judgeTerms(
    view,
    { ...window, from: handover.t, restartsBy: handover.t + noticeMs },
    seen.slice(term.length),
    {
      ...rule,
      since: 'the change of primary',
    },
  )
  const { broken, hasRestarted } = judgeTransition(view, health, { ...window, to: handover.end }, rule)
  return { ...next, broken: [...broken, ...next.broken], hasRestarted: hasRestarted || next.hasRestarted }
}

function unseen(when: string, why = "it needs one primary, and every node's answer"): JudgedTransition {
  return { broken: [], missing: [finding(`the direction of replication ${when} is unknown: ${why}`)] }
}
