// After each heal, the cluster is healthy again within the limit, and stays healthy.
import { unknown, type Check, type Convergence, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { evidenceOf, memoized, targetNodes } from '../analysis/evidence.ts'
import { ended, isUnsettled } from '../analysis/faults.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import { briefFailuresOf, healthBy, stableMs, type HealthFacts, type Witness } from '../analysis/health.ts'
import { afterHeal, timelineOf } from '../analysis/phases.ts'
import { watchedTooBriefly } from '../analysis/recovery.ts'
import type { Sample } from '../analysis/samples.ts'
import { limitOf, margin, missingLimit } from '../analysis/format.ts'
import { during } from '../analysis/sorted.ts'
import { judgeTransition } from '../analysis/transitions.ts'
import { observationWindowOf, type TimeWindow } from '../analysis/windows.ts'
import { briefEndpointFailure, restartToRejoin } from '../tolerances/rejoining.ts'
import { always } from '../rules.ts'

export type { HealthSample, Witness } from '../analysis/health.ts'

export interface ConvergenceFacts<T> extends HealthFacts<T> {
  statement: string
}

const earlyFault: Tolerance = {
  name: 'fault-before-recovery',
  allows: `no recovery before the next fault, if the scenario says so or that comes within ${sayMs(stableMs)}`,
  reason: 'Such a scenario tests what a second fault does to a cluster that is still recovering.',
}

export function clusterConverges<T>(facts: ConvergenceFacts<T>): Check {
  const applies = (view: ScenarioView): boolean =>
    limitOf(view, 'convergenceMs') !== undefined &&
    evidenceOf(view).samples.has(facts.probe) &&
    evidenceOf(view).faults.length > 0
  const recoveriesOf = memoized(view => {
    const limit = limitOf(view, 'convergenceMs')
    if (!limit) return []
    const health = healthBy(facts, view)
    const { gapMs = facts.limitMs } = facts.looks(view)
    const rule = { expected: 'a healthy cluster', since: 'the heal', probe: facts.probe, limit, gapMs }
    const healed = timelineOf(view).episodes.filter(episode => episode.healed < episode.until)
    return healed.map(episode => {
      const window = afterHeal(view, episode)
      const isLast = episode === healed.at(-1)
      const isBrief = !isLast && window.to - window.from < stableMs
      const isDue = isLast || !(isBrief || isUnsettled(view))
      return { episode, window, limit, isBrief, isDue, ...judgeTransition(view, health, window, rule) }
    })
  })
  const convergencesIn = (view: ScenarioView): Convergence[] =>
    recoveriesOf(view).flatMap(({ episode, tookMs, limit, isBrief }) => {
      const last = episode.faults.toSorted((a, b) => ended(a) - ended(b)).at(-1)
      const ms = tookMs === undefined ? null : Math.round(tookMs)
      return last && !isBrief ? { fault: last.fault, node: last.node, ms, boundMs: limit.limit } : []
    })
  return {
    name: 'cluster-converges',
    title: 'Cluster recovers',
    topic: 'recovery',
    judges: always,
    required: 'after-recovery',
    finalState: 'recovered',
    statement: facts.statement,
    bounds: ['convergenceMs', 'recoveryWatchMs'],
    tolerances: [earlyFault, restartToRejoin, briefEndpointFailure],
    applies,
    measure: view => (applies(view) ? { convergences: convergencesIn(view) } : {}),
    judge(view) {
      const limit = limitOf(view, 'convergenceMs')
      if (!limit) return unknown(missingLimit('convergenceMs'))
      const { nodes, others, odd: invalid } = facts.looks(view)
      const recoveries = recoveriesOf(view)
      const due = recoveries.filter(({ isDue }) => isDue)
      const slowest = Math.max(0, ...due.flatMap(({ tookMs }) => tookMs ?? []))
      const heals = due.length === 1 ? 'the heal' : `each of ${due.length} heals`
      const recovered = recoveries.map(({ window: { from, to }, tookMs = Infinity }) => ({ from: from + tookMs, to }))
      const isRecovered = ({ t, end }: Sample): boolean => recovered.some(({ from, to }) => t >= from && end <= to)
      return conclude({
        broken: recoveries.flatMap(({ broken }) => broken),
        tolerated: [
          recoveries.some(({ isDue, missing }) => !isDue && missing.length > 0) && earlyFault,
          recoveries.some(({ hasRestarted }) => hasRestarted) && restartToRejoin,
          others.flatMap(briefFailuresOf).some(isRecovered) && briefEndpointFailure,
        ],
        missing: [
          ...invalid,
          ...watchedTooBriefly(view),
          ...(nodes.size < 2 && targetNodes(view).length !== 1
            ? [finding(`${facts.probe} samples of at least two nodes are needed`)]
            : []),
          ...(due.length === 0 ? [finding('no fault was healed, so there was no recovery to check')] : []),
          ...due.flatMap(({ missing, window }) => [
            ...others.flatMap(one => missingWitness(view, one, window)),
            ...missing,
          ]),
        ],
        seen: () =>
          finding(
            `healthy again at most ${sayMs(slowest)} after ${heals}; limit ${limit.said}, ` +
              `${margin(slowest, limit.limit)}`,
            ...due.map(({ window }) => window.from),
          ),
      })
    },
  }
}

function missingWitness(view: ScenarioView, { absent, places, limitMs }: Witness, { from, to }: TimeWindow): Finding[] {
  const end = { from: Math.max(from, Math.min(to, observationWindowOf(view).to) - limitMs), to }
  const hasAnswered = places.some(readings => during(end, readings).some(({ value }) => value !== undefined))
  return hasAnswered ? [] : [finding(`${absent} at the end of each fault-free period`)]
}
