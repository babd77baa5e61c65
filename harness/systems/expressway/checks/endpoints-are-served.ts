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
import { atTime, limitOf, fromTo, margin, missingLimit } from '../../../checks/analysis/format.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { isUntouched } from './untouched.ts'
import { always } from '../../../checks/rules.ts'
import { without } from '../../../checks/analysis/windows.ts'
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

interface SipInterruption {
  what: Attempt
  from: number
  to: number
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
        ...seen.flatMap(interruptionsOf),
        ...(probes.includes('call') ? refusedPairs(view, appliedLimit.limit) : []),
      ]
      const interruptions = unserved.flatMap(one =>
        overlapsPlannedOutage(view, one)
          ? without(one, plannedOutagesOf(view)).map(part => ({ ...one, ...part }))
          : one,
      )
      const done = evidenceOf(view).faults.map(({ t }) => t)
      const [longest] = interruptions.toSorted((a, b) => b.to - b.from - (a.to - a.from))
      const said = ({ what, from, to }: SipInterruption): string =>
        `${what.caller} could not ${what.action} ${fromTo(from, to)} (${sayMs(to - from)}; ${sinceFault(view, from)})`
      const isExplained = ({ from, to }: SipInterruption): boolean =>
        done.some(t => t <= to && from - t <= appliedLimit.limit)
      const overMs = (interruption: SipInterruption): number =>
        interruption.to -
        interruption.from -
        (isExplained(interruption) ? appliedLimit.limit : Math.min(appliedLimit.limit, oneLostMs))
      const isTolerated = (interruption: SipInterruption): boolean =>
        !isExplained(interruption) && overMs(interruption) <= 0
      const losses = forgotten(view)
      return conclude({
        tolerated: [
          interruptions.some(isTolerated) && oneFailedAttempt,
          unserved.some(one => !interruptions.includes(one)) && plannedOutage,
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
          ...interruptions
            .filter(one => overMs(one) > 0)
            .map(one => {
              const { from, to } = one
              const limit = isExplained(one) ? `${appliedLimit.said} of a loss` : `${sayMs(oneLostMs)} without a fault`
              const found = finding(`expected every SIP endpoint to be served within ${limit}; ${said(one)}`, from)
              return tooLate({ byMs: overMs(one), from, to }, found)
            }),
          ...seen.flatMap(activity => keepsFailing(view, interruptionsOf(activity).filter(isTolerated))),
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
function keepsFailing(view: ScenarioView, brief: SipInterruption[]): Finding[] {
  const interruptions = [...recurringAmong(brief.filter(({ from }) => phaseAt(view, from).name === 'recovered'))]
  if (!interruptions[0]) return []
  const { what, from } = interruptions[0]
  const to = Math.max(...interruptions.map(one => one.to))
  const found = finding(
    `expected every SIP endpoint to be served after the recovery; ${what.caller} failed to ${what.action} ` +
      `${interruptions.length} times ${fromTo(from, to)} (${sinceFault(view, from)})`,
    from,
    to,
  )
  return [tooLate({ byMs: Math.min(...interruptions.map(one => one.to - one.from)), from, to }, found)]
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
function refusedPairs(view: ScenarioView, limitMs: number): SipInterruption[] {
  return nodesOf(view).flatMap(node => {
    const { readings } = readingsOf(view, { probe: 'call', node }, value =>
      isRecord(value) && typeof value.to === 'string' ? { to: value.to, served: value.status === 200 } : undefined,
    )
    const refused = new Map<string, SipInterruption>()
    return readings.flatMap(({ t, end, value }) => {
      if (!value) return []
      const { to, served } = value
      const open = refused.get(to)
      refused.delete(to)
      if (served) return []
      // That peer may have had no SIP endpoint to call for a while.
      const goesOn = open && t - open.to <= limitMs
      const interruption: SipInterruption = goesOn
        ? open
        : {
            what: { caller: `the SIP endpoint of ${node}`, action: `call one registered with ${to}` },
            from: t,
            to: end,
          }
      interruption.to = end
      refused.set(to, interruption)
      return goesOn ? [] : [interruption]
    })
  })
}

/** Each gap runs from a failed attempt to the next successful one, or to the last sample. */
function interruptionsOf({ what, readings }: Activity): SipInterruption[] {
  const interruptions: SipInterruption[] = []
  let from: number | undefined
  for (const { t, end, value } of readings) {
    if (!value?.served) from ??= t
    else if (from !== undefined) {
      interruptions.push({ what, from, to: end })
      from = undefined
    }
  }
  return from === undefined ? interruptions : [...interruptions, { what, from, to: readings.at(-1)?.end ?? from }]
}
