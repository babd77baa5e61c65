// Replication runs from the current primary to every standby: before the first fault, once the cluster has failed over,
// and after each heal. impaired-primary.ts has the rule for a fault that causes no failover.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { ended, healBegan, isUnsettled, isReboot } from '../../../checks/analysis/faults.ts'
import { faultsAndFencingsOf } from '../../../checks/analysis/fencings.ts'
import { conclude, finding, violation, type Finding } from '../../../checks/analysis/findings.ts'
import { noticeMs, type Health, type Transition } from '../../../checks/analysis/health.ts'
import { afterHeal, healthOf, phaseAt, phasesOf, type Phase } from '../../../checks/analysis/phases.ts'
import { confirmedBad, sampleOf, takenIn, type Sample } from '../../../checks/analysis/samples.ts'
import { atTime, limitOf, missingLimit } from '../../../checks/analysis/format.ts'
import { judgeTransition, type JudgedTransition, type TransitionRule } from '../../../checks/analysis/transitions.ts'
import { restartToRejoin } from '../../../checks/tolerances/rejoining.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { upstreamsOf } from '../checks/readings.ts'
import { usualNoticeMs } from '../limits.ts'
import { expectedGapMs } from '../sampler/pace.ts'
import { shardViews } from '../topology/each-service.ts'
import { directionCheck, sayDirection, upstreamProbe, wrongIn } from './direction.ts'
import { judgeWhileImpaired, standbyReconnects } from './impaired-primary.ts'
import { amongSurvivors, lastNamedBy, observationsIn, samplesIn, type Observation } from './observations.ts'
import { withoutStaleAnswers } from './stale-upstreams.ts'
import { always } from '../../../checks/rules.ts'

const noTimeToFollow: Tolerance = {
  name: 'no-time-to-follow',
  allows:
    `standbys that are not yet seen to follow the primary if, within ${sayMs(noticeMs)} of the failover, ` +
    'another fault begins, or one ends that Haywire must not or cannot prolong',
  reason: 'The timing of such faults is the test. Before any other heal, Haywire waits for the standbys.',
}

export const standbysFollowThePrimary: Check = {
  name: directionCheck,
  title: 'Standbys follow the primary',
  topic: 'replication direction',
  judges: always,
  required: 'always',
  statement:
    'Before the first fault, while the primary is only impaired, and after each failover or recovery, ' +
    'every standby replicates from the current primary, and the primary from nobody. ' +
    'With the guarantee `two-way-replication`, the primary also replicates from its standby, unless that is away.',
  bounds: ['convergenceMs'],
  tolerances: [restartToRejoin, noTimeToFollow, standbyReconnects],
  needs: ['upstream'],
  optIn: 'upstream',
  applies: () => false,
  judge(view) {
    const limit = limitOf(view, 'convergenceMs')
    if (!limit) return unknown(missingLimit('convergenceMs'))
    const { baseline, cluster } = phasesOf(view)
    const rule = { expected: expectedIn(view), limit, probe: upstreamProbe, gapMs: expectedGapMs(view, upstreamProbe) }
    const heals = cluster.episodes.flatMap(episode => {
      const heal = afterHeal(view, episode)
      return heal.from < heal.to ? { ...heal, ...withoutStaleAnswers(view, episode, heal) } : []
    })
    const last = heals.find(({ to }) => to === evidenceOf(view).last)
    const failedOver = cluster.phases.filter(({ name }) => name === 'failed-over')
    const sinceFailover = { ...rule, since: 'the failover' }
    const sinceHeal = { ...rule, since: 'the heal' }
    const failovers = failedOver.map(phase => ({
      ...judgeTerms(view, { ...phase, returning: [] }, amongSurvivors(view, phase), sinceFailover),
      isDue: !leftNoTime(view, phase),
    }))
    const judged = [
      { ...judgeBaseline(observationsIn(view, baseline), rule), isDue: true },
      ...failovers,
      // Between two faults, the scenario's own assertion waits for the direction if the cluster has time to recover.
      ...heals.map(heal => ({
        ...judgeTerms(view, heal, heal.seen, sinceHeal),
        isDue: heal === last,
      })),
    ]
    const right = [baseline, ...heals].flatMap(
      window => observationsIn(view, window).findLast(one => !wrongIn(one)) ?? [],
    )
    const impaired = judgeWhileImpaired(view)
    const broken = [impaired, ...judged].flatMap(one => one.broken)
    const lost = (): Finding[] => [
      ...failedOver.flatMap(phase => lostUpstreams(view, phase, sinceFailover)),
      ...cluster.phases
        .filter(phase => isQuickReturn(view, phase))
        .flatMap(phase => lostUpstreams(view, phase, sinceHeal)),
    ]
    return conclude({
      broken: broken.length > 0 ? broken : lost(),
      tolerated: [
        judged.some(({ hasRestarted }) => hasRestarted) && restartToRejoin,
        failovers.some(({ isDue, missing }) => !isDue && missing.length > 0) && noTimeToFollow,
        (impaired.hasReconnected || heals.some(({ wereStale }) => wereStale)) && standbyReconnects,
      ],
      missing: [
        ...upstreamsOf(view).odd,
        ...judged.flatMap(({ missing, isDue }) => (isDue ? missing : [])),
        ...(last ? [] : [finding('there was no recovery to check')]),
      ],
      seen: () => {
        const changes = right.map(sayDirection).filter((said, index, all) => said !== all[index - 1])
        return finding(
          changes.every(said => said === '')
            ? 'it has no standby'
            : `replication ran ${changes.join(', then ')}${changes.length === 1 ? ', before and after' : ''}`,
          ...right.map(({ t }) => t),
        )
      },
    })
  },
}

/** Whether a running scenario has failed over, and its surviving standbys do not yet follow the new primary. */
export function awaitsStandbys(view: ScenarioView): boolean {
  if (upstreamsOf(view).readings.length === 0) return false
  const shards = shardViews(view)
  return shards.length === 0 ? lacksStandbys(view) : shards.some(shard => lacksStandbys(shard.view))
}

function expectedIn({ run }: ScenarioView): string {
  return `replication ${run?.target?.twoWayReplication ? 'in both directions' : 'from the primary to every standby'}`
}

function lacksStandbys(view: ScenarioView): boolean {
  const phase = phaseAt(view, Infinity)
  if (phase.name !== 'failed-over') return false
  const last = amongSurvivors(view, phase).at(-1)
  return !last || wrongIn(last) !== undefined
}

/** Whether a `failed-over` phase was brief, and ended in a way that does not let the runner wait for the standbys. */
function leftNoTime(view: ScenarioView, { from, to, episode }: Phase): boolean {
  if (to - from > noticeMs) return false
  const fault = episode?.faults.findLast(one => one.effect !== 'unharmed' && one.began <= from && from < ended(one))
  if (!fault || fault.cutShort || to !== episode?.healed || healBegan(fault) <= from || isUnsettled(view)) return true
  const hasAsserted = evidenceOf(view).steps.some(({ t, outcome }) => outcome === 'pass' && fault.began < t && t <= to)
  const isBrief = !hasAsserted && healBegan(fault) - (fault.phases.proven ?? from) < usualNoticeMs
  return isBrief || isReboot(fault) || fault.effect === 'blips' || fault.effect === 'upgraded'
}

/** Whether one node rejoins as a standby, after a fault that was too brief for a `failed-over` phase. */
function isQuickReturn(view: ScenarioView, phase: Phase): boolean {
  if (phase.name !== 'rejoining' || phase.episode?.failedOver !== Infinity) return false
  const [node, other] = new Set(phase.episode.faults.flatMap(one => (one.effect === 'unharmed' ? [] : one.node)))
  return node !== undefined && other === undefined && observationsIn(view, phase).every(one => one.primary !== node)
}

/**
 * Each survivor that has followed the primary must go on doing so, whatever the other nodes do. That includes the time
 * in which they rejoin, and ends with the next fault or with the primary's term.
 */
function lostUpstreams(view: ScenarioView, phase: Phase, rule: TransitionRule): Finding[] {
  const to = faultsAndFencingsOf(view).find(({ began }) => began > phase.from)?.began ?? evidenceOf(view).last
  const seen = amongSurvivors(view, phase, to)
  const primary = seen.findLast(({ t }) => t <= phase.to)?.primary
  const first = seen.find(one => one.primary === primary)
  if (!first) return []
  const [demotion] = confirmedBad(takenIn({ from: first.end, to }, healthOf(view).primaries.get(first.primary) ?? []))
  // Standbys may let go of the old primary before it steps down.
  const term = { from: first.t, to: demotion ? demotion.from - noticeMs : to, returning: [] }
  // A chain through a node that has returned is judged together with that node.
  const judged = seen.filter(
    ({ t, upstreams }) =>
      t < phase.to || !upstreams.values().some(one => one.kind === 'node' && !upstreams.has(one.name)),
  )
  const atAnyTime = { ...rule, limit: { ...rule.limit, limit: Infinity } }
  const isFirstTerm = first === seen[0]
  return [...samplesIn(judged)].flatMap(([node, own]) => {
    // A standby that was already following need not wait for its next sample to count as replicating.
    const isAhead = isFirstTerm && own[0]?.state === 'good' && lastNamedBy(view, node, phase.from) === first.primary
    const from = isAhead ? phase.from : term.from
    const samples = isAhead ? [sampleOf({ t: from, end: from }, undefined), ...own] : own
    return judgeTransition(view, healthFrom(new Map([[node, samples]])), { ...term, from }, atAnyTime).broken
  })
}

function judgeBaseline(seen: Observation[], { expected }: Pick<TransitionRule, 'expected'>): JudgedTransition {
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
  const health = healthFrom(samplesIn(term))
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

function healthFrom(nodes: Map<string, Sample[]>): Health {
  return { nodes, sources: [...nodes.values()], service: [], primaries: new Map() }
}

function unseen(when: string, why = "it needs one primary, and every node's answer"): JudgedTransition {
  return { broken: [], missing: [finding(`the direction of replication ${when} is unknown: ${why}`)] }
}
