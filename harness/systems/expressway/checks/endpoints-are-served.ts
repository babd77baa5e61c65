// Checks that SIP endpoints register with another peer and can call each other, whichever peer is lost.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import {
  evidenceOf,
  isRecord,
  nodesOf,
  memoized,
  readingsOf,
  type ProbeReading,
} from '../../../checks/analysis/evidence.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { phaseAt } from '../../../checks/analysis/phases.ts'
import { recurringAmong } from '../../../checks/analysis/samples.ts'
import { atTime, limitOf, fromTo, margin, missingLimit } from '../../../checks/analysis/say.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { isUntouched } from './untouched.ts'
import { always } from '../../../checks/rules.ts'
import { without } from '../../../checks/analysis/watch.ts'
import { plannedOutage } from '../../../checks/tolerances/outages.ts'
import { overlapsPlannedOutage, plannedOutagesOf } from '../../../checks/tolerances/planned-outages.ts'

/** One unanswered attempt plus the pause before the next, in ms. Networks lose packets. */
const oneLostMs = 7500

const oneFailedAttempt: Tolerance = {
  name: 'one-failed-sip-attempt',
  allows:
    `a SIP endpoint that is not served for at most ${sayMs(oneLostMs)}, with no fault to explain it; ` +
    'after the recovery, at most twice in a minute',
  reason: 'Networks lose packets, and one unanswered attempt plus the pause before the next takes that long.',
}

/** What each SIP endpoint does continuously, and how to tell that it worked. */
const activities = {
  registration: {
    called: 'register',
    isServed: (value: Record<string, unknown>) => typeof value.at === 'string',
  },
  call: { called: 'place calls', isServed: (value: Record<string, unknown>) => value.status === 200 },
} as const

interface Attempt {
  caller: string
  action: string
}

interface Activity {
  probe: keyof typeof activities
  what: Attempt
  readings: ProbeReading<{ served: boolean }>[]
}

interface Gap {
  what: Attempt
  from: number
  to: number
  /** the gap ended because the SIP endpoint was served again */
  closed?: true
}

export const endpointsAreServed = served({
  name: 'endpoints-are-served',
  title: 'SIP endpoints can call',
  topic: 'endpoint registration',
  judges: always,
  required: 'after-recovery',
  statement: 'Every SIP endpoint is registered and can call the others, except while it moves to another peer.',
  probes: ['registration', 'call'],
})

/** For faults under which peers cannot look up each other's registrations. */
export const endpointsStayRegistered = served({
  name: 'endpoints-stay-registered',
  title: 'SIP endpoints stay registered',
  topic: 'endpoint registration',
  statement: 'Every SIP endpoint is registered, except while it moves to another peer.',
  probes: ['registration'],
})

function served({
  probes,
  ...named
}: Pick<Check, 'name' | 'title' | 'topic' | 'judges' | 'required' | 'statement'> & {
  probes: (keyof typeof activities)[]
}): Check {
  return {
    ...named,
    bounds: ['endpointsMs'],
    tolerances: [oneFailedAttempt, plannedOutage],
    needs: ['sip', 'second-peer', 'registration'],
    applies: view => limitOf(view, 'endpointsMs') !== undefined && evidenceOf(view).samples.has('registration'),
    judge(view) {
      const appliedLimit = limitOf(view, 'endpointsMs')
      if (!appliedLimit) return unknown(missingLimit('endpointsMs'))
      const seen = activitiesOf(view).filter(({ probe }) => probes.includes(probe))
      const unserved = [
        ...seen.flatMap(gapsOf),
        ...(probes.includes('call') ? refusedPairs(view, appliedLimit.limit) : []),
      ]
      const gaps = unserved.flatMap(gap =>
        overlapsPlannedOutage(view, gap)
          ? without(gap, plannedOutagesOf(view)).map(part => ({ ...gap, ...part }))
          : gap,
      )
      const done = evidenceOf(view).faults.map(({ t }) => t)
      const [longest] = gaps.toSorted((a, b) => b.to - b.from - (a.to - a.from))
      const said = ({ what, from, to }: Gap): string =>
        `${what.caller} could not ${what.action} ${fromTo(from, to)} (${sayMs(to - from)}; ${sinceFault(view, from)})`
      const isExplained = ({ from, to }: Gap): boolean => done.some(t => t <= to && from - t <= appliedLimit.limit)
      const overMs = (gap: Gap): number =>
        gap.to - gap.from - (isExplained(gap) ? appliedLimit.limit : Math.min(appliedLimit.limit, oneLostMs))
      const isTolerated = (gap: Gap): boolean => !isExplained(gap) && overMs(gap) <= 0
      const losses = forgotten(view)
      return conclude({
        tolerated: [
          gaps.some(isTolerated) && oneFailedAttempt,
          unserved.some(gap => !gaps.includes(gap)) && plannedOutage,
        ],
        broken: [
          ...losses
            .filter(
              ({ by, since, t }) =>
                isUntouched(view, by, since, t) && !overlapsPlannedOutage(view, { from: since, to: t }),
            )
            .map(({ by, node, t }) =>
              finding(
                `expected ${by} to keep its registrations, as it had no fault; ` +
                  `it had lost the SIP endpoint of ${node} ${atTime(t)} (${sinceFault(view, t)})`,
                t,
              ),
            ),
          ...gaps
            .filter(gap => overMs(gap) > 0)
            .map(gap => {
              const { from, to, closed } = gap
              const limit = isExplained(gap) ? `${appliedLimit.said} of a loss` : `${sayMs(oneLostMs)} without a fault`
              const found = finding(`expected every SIP endpoint to be served within ${limit}; ${said(gap)}`, from)
              return closed ? tooLate({ byMs: overMs(gap), from, to }, found) : found
            }),
          ...seen.flatMap(activity => keepsFailing(view, gapsOf(activity).filter(isTolerated))),
        ],
        missing: seen
          .filter(({ readings }) => readings.length === 0)
          .map(({ what }) => finding(`there is no sample of whether ${what.caller} could ${what.action}`)),
        seen: () =>
          finding(
            longest
              ? `the longest outage of a SIP endpoint was ${sayMs(longest.to - longest.from)}; ` +
                  `limit ${appliedLimit.said}: ${margin(longest.to - longest.from, appliedLimit.limit)}`
              : `every SIP endpoint could ${probes.map(probe => activities[probe].called).join(' and ')} at all times`,
          ),
      })
    },
  }
}

/** A recovered cluster that fails one activity again and again is not just losing packets. */
function keepsFailing(view: ScenarioView, brief: Gap[]): Finding[] {
  const gaps = [...recurringAmong(brief.filter(({ from }) => phaseAt(view, from).name === 'recovered'))]
  if (!gaps[0]) return []
  const { what, from } = gaps[0]
  const to = Math.max(...gaps.map(gap => gap.to))
  const found = finding(
    `expected every SIP endpoint to be served after the recovery; ${what.caller} failed to ${what.action} ` +
      `${gaps.length} times ${fromTo(from, to)} (${sinceFault(view, from)})`,
    from,
    to,
  )
  return [tooLate({ byMs: Math.min(...gaps.map(gap => gap.to - gap.from)), from, to }, found)]
}

/**
 * Registrations that a peer lost. The probe's SIP endpoints register again within seconds, but real ones cannot be
 * called until their next refresh.
 */
function forgotten(view: ScenarioView): { by: string; node: string; since: number; t: number }[] {
  return nodesOf(view).flatMap(node => {
    const { readings } = readingsOf(view, { probe: 'registration', node }, value =>
      isRecord(value) ? value : undefined,
    )
    return readings.flatMap(({ t, value: { forgottenBy: by } = {} }) =>
      typeof by === 'string'
        ? {
            by,
            node,
            t,
            since: readings.findLast(one => one.t < t && one.value?.at === by)?.t ?? evidenceOf(view).first,
          }
        : [],
    )
  })
}

const activitiesOf = memoized((view: ScenarioView): Activity[] =>
  nodesOf(view).flatMap(node =>
    (Object.keys(activities) as (keyof typeof activities)[]).map(probe => {
      const { called, isServed } = activities[probe]
      return {
        probe,
        what: { caller: `the SIP endpoint of ${node}`, action: called },
        readings: readingsOf(view, { probe, node }, value =>
          isRecord(value) ? { served: isServed(value) } : undefined,
        ).readings,
      }
    }),
  ),
)

/** Consecutive refused calls to SIP endpoints of the same peer, even if calls to other peers succeeded in between. */
function refusedPairs(view: ScenarioView, limitMs: number): Gap[] {
  return nodesOf(view).flatMap(node => {
    const { readings } = readingsOf(view, { probe: 'call', node }, value =>
      isRecord(value) && typeof value.to === 'string' ? { to: value.to, served: value.status === 200 } : undefined,
    )
    const refused = new Map<string, Gap>()
    return readings.flatMap(({ t, end, value }) => {
      if (!value) return []
      const { to, served } = value
      const open = refused.get(to)
      refused.delete(to)
      if (served && open) open.closed = true
      if (served) return []
      // That peer may have had no SIP endpoint to call for a while.
      const goesOn = open && t - open.to <= limitMs
      const gap: Gap = goesOn
        ? open
        : {
            what: { caller: `the SIP endpoint of ${node}`, action: `call one registered with ${to}` },
            from: t,
            to: end,
          }
      gap.to = end
      refused.set(to, gap)
      return goesOn ? [] : [gap]
    })
  })
}

/** Each gap runs from a failed attempt to the next successful one, or to the last sample. */
function gapsOf({ what, readings }: Activity): Gap[] {
  const gaps: Gap[] = []
  let from: number | undefined
  for (const { t, end, value } of readings) {
    if (!value?.served) from ??= t
    else if (from !== undefined) {
      gaps.push({ what, from, to: end, closed: true })
      from = undefined
    }
  }
  return from === undefined ? gaps : [...gaps, { what, from, to: readings.at(-1)?.end ?? from }]
}
