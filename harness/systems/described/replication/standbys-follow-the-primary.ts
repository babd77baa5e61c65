// Before the first fault and after each recovery, replication runs from the current primary to every standby.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { dataNodesIn, isRecord, readingsOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultFreePeriods, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime, limitOf, missingLimit, type AppliedLimit } from '../../../checks/analysis/say.ts'
import { watchOf } from '../../../checks/analysis/watch.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { wordsOf } from '../checks/readings.ts'
import {
  cascades,
  directionCheck,
  sayDirection,
  upstreamProbe,
  wrongIn,
  type Direction,
  type Upstream,
} from './direction.ts'

const cascadingStandby: Tolerance = {
  name: 'cascading-standby',
  allows: 'a standby that replicates from another standby, if the chain ends at the primary',
  reason: "With cascading replication, it still receives the primary's writes.",
}

/** Nodes are asked every 2 s and may answer slowly. An older answer says nothing about the end of a period. */
const freshMs = 20_000
const expected = 'every standby to replicate from the primary'

/** A time without a fault. `from` is the heal that began it, and undefined before the first fault. */
type Period = { from: number | undefined; to: number }

/** The direction according to each node's latest answers, the oldest of which is from `oldest`. */
type Observation = Direction & { t: number; oldest: number; wrong: string | undefined }

export const standbysFollowThePrimary: Check = {
  name: directionCheck,
  title: 'Standbys follow the primary',
  statement:
    'Before the first fault and after each recovery, every standby replicates from the current primary, ' +
    'and the primary from nobody.',
  bounds: ['convergenceMs'],
  needs: ['upstream'],
  optIn: 'upstream',
  tolerances: [cascadingStandby],
  applies: () => false,
  judge(view) {
    const limit = limitOf(view, 'convergenceMs')
    if (!limit) return unknown(missingLimit('convergenceMs'))
    const { readings, odd } = readingsOf(view, { probe: upstreamProbe }, readUpstream)
    const periods = faultFreePeriods(view, watchOf(view).to).map(period => ({
      ...period,
      seen: observationsIn(view, period, readings),
    }))
    const right = periods.flatMap(({ seen }) => seen.slice(-1).filter(({ wrong }) => wrong === undefined))
    // Between two faults, the scenario's own assertion waits for the direction if the cluster has time to recover.
    const due = periods.filter((_, index) => index === 0 || index === periods.length - 1)
    return conclude({
      broken: periods.flatMap(period => brokenIn(view, period, period.seen, limit)),
      missing: [
        ...odd,
        ...due.flatMap(period => missingIn(period, period.seen.at(-1))),
        ...(periods.at(-1)?.to === watchOf(view).to ? [] : [finding('there was no recovery to check')]),
      ],
      tolerated: [right.some(cascades) && cascadingStandby],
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

function readUpstream(value: unknown): Upstream | undefined {
  if (!isRecord(value)) return undefined
  const { kind, name } = value
  if (kind === 'none') return { kind }
  const isNamed = kind === 'node' || kind === 'endpoint' || kind === 'unknown'
  return isNamed && typeof name === 'string' ? { kind, name } : undefined
}

/** One for each answer in the period, while every node answers and exactly one is primary. */
function observationsIn(
  view: ScenarioView,
  { from = -Infinity, to }: Period,
  upstreamReadings: ProbeReading<Upstream>[],
): Observation[] {
  const nodes = dataNodesIn(view)
  const upstreams = new Map<string | undefined, ProbeReading<Upstream>>()
  const roles = new Map<string | undefined, ProbeReading<{ holds?: boolean | null }>>()
  const answers = [
    ...upstreamReadings.map(reading => ({ ...reading, take: () => upstreams.set(reading.node, reading) })),
    ...wordsOf(view).flatMap(({ readings }) =>
      readings.map(reading => ({ ...reading, take: () => roles.set(reading.node, reading) })),
    ),
  ]
  return answers
    .filter(({ t, end }) => t >= from && end <= to)
    .sort((a, b) => a.t - b.t)
    .flatMap(({ t, take }) => {
      take()
      const known = nodes.flatMap(node => {
        const [upstream, role] = [upstreams.get(node), roles.get(node)]
        if (!upstream?.value || typeof role?.value?.holds !== 'boolean') return []
        return { node, upstream: upstream.value, isPrimary: role.value.holds, t: Math.min(upstream.t, role.t) }
      })
      const [primary, ...others] = known.filter(({ isPrimary }) => isPrimary)
      if (known.length < nodes.length || !primary || others.length > 0) return []
      const direction = { primary: primary.node, upstreams: new Map(known.map(one => [one.node, one.upstream])) }
      return { ...direction, t, oldest: Math.min(...known.map(one => one.t)), wrong: wrongIn(direction) }
    })
}

function brokenIn(view: ScenarioView, { from }: Period, seen: Observation[], limit: AppliedLimit): Finding[] {
  const last = seen.at(-1)
  if (from === undefined)
    return last?.wrong ? [violation(expected, `before the first fault, ${last.wrong} (${atTime(last.t)})`, last.t)] : []
  // If the cluster moves the primary role by itself, the limit starts again at the old primary's last answer.
  const moves = seen.filter(({ primary }, index) => primary !== (seen[index + 1]?.primary ?? primary))
  const since = (t: number): number => moves.findLast(({ oldest }) => oldest <= t)?.oldest ?? from
  const late = seen.findLast(({ t, wrong }) => wrong !== undefined && t - since(t) > limit.limit)
  if (!late) return []
  const { t, wrong } = late
  const found = violation(`${expected} within ${limit.said}`, `${wrong} (${atTime(t)}, ${sinceFault(view, t)})`, t)
  return [last?.wrong ? found : tooLate({ byMs: t - since(t) - limit.limit, from: since(t), to: t }, found)]
}

function missingIn({ from, to }: Period, last: Observation | undefined): Finding[] {
  const when = from === undefined ? 'before the first fault' : `after the heal ${atTime(from)}`
  if (!last || last.oldest < to - freshMs)
    return [finding(`the direction of replication ${when} is unknown: it needs one primary, and every node's answer`)]
  return last.wrong ? [finding(`when the watch ended ${atTime(to)}, ${last.wrong}`, last.t)] : []
}
