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
import { confirmedBad, roundsOf, sampleOf, takenIn } from '../../../checks/analysis/samples.ts'
import { atTime, limitOf, missingLimit } from '../../../checks/analysis/say.ts'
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

type Observation = Direction & { t: number; end: number }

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
  const sources = nodes.flatMap((node): ProbeReading<Upstream | boolean>[][] => [
    upstreamsOf(view).readings.filter(reading => reading.node === node),
    (wordsOf(view).find(own => own.node === node)?.readings ?? []).map(one => ({
      ...one,
      value: one.value?.holds ?? undefined,
    })),
  ])
  const answered = sources.map(own => takenIn(window, own).filter(({ value }) => value !== undefined))
  return roundsOf(answered).flatMap(({ t, end, answers }) => {
    const [primary, ...others] = answers.flatMap(({ node, value }) => (value === true ? node : []))
    const upstreams = new Map(answers.flatMap(({ node = '', value }) => (isRecord(value) ? [[node, value]] : [])))
    return primary === undefined || others.length > 0 ? [] : { t, end, primary, upstreams }
  })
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
  const nodes = new Map(
    [...first.upstreams].map(([node, upstream]) => [
      node,
      seen.map(one => sampleOf(one, wrongAt(node, one.upstreams.get(node) ?? upstream, one))),
    ]),
  )
  const health = { nodes, sources: [...nodes.values()], service: [], primaries: new Map() }
  if (!moved) return judgeTransition(view, health, window, rule)
  // Standbys may let go of the old primary before it steps down.
  const term = seen.filter(({ t }) => t < moved.t)
  const handover = term.findLast(one => !wrongIn(one)) ?? term.at(-1) ?? first
  const next = judgeTerms(view, { ...window, from: handover.t }, seen.slice(term.length), {
    ...rule,
    since: 'the change of primary',
  })
  const { broken, hasRestarted } = judgeTransition(view, health, { ...window, to: handover.end }, rule)
  return { ...next, broken: [...broken, ...next.broken], hasRestarted: hasRestarted || next.hasRestarted }
}

function unseen(when: string, why = "it needs one primary, and every node's answer"): JudgedTransition {
  return { broken: [], missing: [finding(`the direction of replication ${when} is unknown: ${why}`)] }
}
