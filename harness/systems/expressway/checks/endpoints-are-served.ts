// Whichever peer is lost, endpoints register with another one and call each other: every live peer serves them.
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
import { conclude, finding, tooLate } from '../../../checks/analysis/findings.ts'
import { atTime, limitOf, fromTo, margin, missingLimit } from '../../../checks/analysis/say.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { isJustHealed, isUntouched, restartAfterHeal } from './untouched.ts'

/** One attempt that got no answer, and the pause before the next, in ms: networks lose packets. */
const oneLostMs = 7500

const oneFailedAttempt: Tolerance = {
  name: 'one-failed-sip-attempt',
  allows: `a SIP endpoint that is not served for at most ${sayMs(oneLostMs)}, with no fault to explain it`,
  reason: 'Networks lose packets, and one attempt without an answer takes that long with the pause before the next.',
}

/** What an endpoint does all the time, and whether it came about. */
const doings = {
  registration: {
    called: 'was registered',
    isServed: (value: Record<string, unknown>) => typeof value.at === 'string',
  },
  call: { called: 'could call another one', isServed: (value: Record<string, unknown>) => value.status === 200 },
} as const

interface Doing {
  probe: keyof typeof doings
  what: string
  readings: ProbeReading<{ served: boolean }>[]
}

interface Gap {
  what: string
  from: number
  to: number
  /** it ended because the endpoint was served again */
  closed?: true
}

export const endpointsAreServed = served({
  name: 'endpoints-are-served',
  title: 'SIP endpoints can call',
  statement:
    'Each endpoint is registered with a peer and can call the others, but for the time that it needs to find another peer after a loss or a return.',
  probes: ['registration', 'call'],
})

/** Where peers cannot ask each other who is registered where. */
export const endpointsStayRegistered = served({
  name: 'endpoints-stay-registered',
  title: 'SIP endpoints stay registered',
  statement:
    'Each endpoint is registered with a peer, but for the time that it needs to find another one after a loss or a return.',
  probes: ['registration'],
})

function served({
  probes,
  ...named
}: Pick<Check, 'name' | 'title' | 'statement'> & { probes: (keyof typeof doings)[] }): Check {
  return {
    ...named,
    bounds: ['endpointsMs'],
    tolerances: [oneFailedAttempt, restartAfterHeal],
    needs: ['sip', 'second-peer', 'registration'],
    applies: view => limitOf(view, 'endpointsMs') !== undefined && evidenceOf(view).samples.has('registration'),
    judge(view) {
      const appliedLimit = limitOf(view, 'endpointsMs')
      if (!appliedLimit) return unknown(missingLimit('endpointsMs'))
      const seen = doingsOf(view).filter(({ probe }) => probes.includes(probe))
      const gaps = [...seen.flatMap(gapsOf), ...(probes.includes('call') ? refusedPairs(view, appliedLimit.limit) : [])]
      const done = evidenceOf(view).faults.map(({ t }) => t)
      const [longest] = gaps.toSorted((a, b) => b.to - b.from - (a.to - a.from))
      const said = ({ what, from, to }: Gap): string =>
        `nobody ${what} ${fromTo(from, to)} (${sayMs(to - from)}; ${sinceFault(view, from)})`
      const isExplained = ({ from, to }: Gap): boolean => done.some(t => t <= to && from - t <= appliedLimit.limit)
      const overMs = (gap: Gap): number =>
        gap.to - gap.from - (isExplained(gap) ? appliedLimit.limit : Math.min(appliedLimit.limit, oneLostMs))
      const losses = forgotten(view)
      return conclude({
        tolerated: [
          gaps.some(gap => !isExplained(gap) && overMs(gap) <= 0) && oneFailedAttempt,
          losses.some(({ by, t }) => isJustHealed(view, by, t)) && restartAfterHeal,
        ],
        broken: [
          ...losses
            .filter(({ by, t }) => isUntouched(view, by, t))
            .map(({ by, node, t }) =>
              finding(
                `expected ${by} to keep its registrations, as nothing was done to it; that of the endpoint at home with ${node} was gone ${atTime(t)} (${sinceFault(view, t)})`,
                t,
              ),
            ),
          ...gaps
            .filter(gap => overMs(gap) > 0)
            .map(gap => {
              const { from, to, closed } = gap
              const limit = isExplained(gap) ? `${appliedLimit.said} of a loss` : `${sayMs(oneLostMs)} without a fault`
              const unserved = finding(`expected every endpoint to be served within ${limit}; ${said(gap)}`, from)
              return closed ? tooLate({ byMs: overMs(gap), from, to }, unserved) : unserved
            }),
        ],
        missing: seen
          .filter(({ readings }) => readings.length === 0)
          .map(({ what }) => finding(`it was never seen whether an endpoint ${what}`)),
        seen: () =>
          finding(
            longest
              ? `the longest time for an endpoint to be served again was ${sayMs(longest.to - longest.from)}; allowed are ${appliedLimit.said}: ${margin(longest.to - longest.from, appliedLimit.limit)}`
              : `every endpoint ${probes.map(probe => doings[probe].called).join(' and ')} all the time`,
          ),
      })
    },
  }
}

/**
 * Registrations that a peer lost. An endpoint that refreshes its own soon has a new one; others
 * cannot be called until they do.
 */
function forgotten(view: ScenarioView): { by: string; node: string; t: number }[] {
  return nodesOf(view).flatMap(node => {
    const { readings } = readingsOf(view, { probe: 'registration', node }, value =>
      isRecord(value) && typeof value.forgottenBy === 'string' ? { by: value.forgottenBy } : undefined,
    )
    return readings.flatMap(({ t, value }) => (value ? [{ ...value, node, t }] : []))
  })
}

const doingsOf = memoized((view: ScenarioView): Doing[] =>
  nodesOf(view).flatMap(node =>
    (Object.keys(doings) as (keyof typeof doings)[]).map(probe => {
      const { called, isServed } = doings[probe]
      return {
        probe,
        what: `at home with ${node} ${called}`,
        readings: readingsOf(view, { probe, node }, value =>
          isRecord(value) ? { served: isServed(value) } : undefined,
        ).readings,
      }
    }),
  ),
)

/** Calls to endpoints of the same peer that were refused in a row, though others may have come about in between. */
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
      // Nobody may have been registered there for a while.
      const goesOn = open && t - open.to <= limitMs
      const gap: Gap = goesOn
        ? open
        : { what: `at home with ${node} could call one registered with ${to}`, from: t, to: end }
      gap.to = end
      refused.set(to, gap)
      return goesOn ? [] : [gap]
    })
  })
}

/** From the first attempt in vain to the next that came about, or to the last. */
function gapsOf({ what, readings }: Doing): Gap[] {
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
