// The new owner of the VIP tells the whole network so by gratuitous ARP within the bound, and from then on the old one
// is silent.
import type { Tolerance } from '../../../tolerance.ts'
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { sayMs } from '../../../time/duration.ts'
import { evidenceOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultsOf, named, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { spansOf, takeoversIn, type Takeover } from '../../../checks/analysis/roles.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { atTime, limitOf, fromTo, missingLimit, type AppliedLimit } from '../../../checks/analysis/say.ts'
import type { Claim } from '../../../checks/analysis/answers.ts'
import { gapsIn } from '../../../checks/analysis/watch.ts'
import { gapMs, vipClaimsOf, vipOwners } from './readings.ts'

/** A new owner may announce itself a look before its record says that it has the address, in ms. */
const recordLagMs = 200

/**
 * When the takeover itself came late (which is another promise's concern), its announcement has to follow at once, in
 * ms.
 */
const atOnceMs = 1000

const withTheTakeover: Tolerance = {
  name: 'announced-with-the-takeover',
  allows: `an announcement after \`limits.outage\`, if it follows the takeover within ${atOnceMs / 1000} s`,
  reason: 'Then the takeover was late and not its announcement, and the outage check reports that.',
}

export const vipAnnouncedAfterTakeover: Check = {
  name: 'vip-announced-after-takeover',
  title: 'VIP announced after failover',
  statement:
    'After a takeover the new owner announces the VIP to all by gratuitous ARP within the outage bound, and no frame of the old one follows.',
  bounds: ['outageMs'],
  tolerances: [withTheTakeover],
  needs: ['client'],
  applies: view =>
    limitOf(view, 'outageMs') !== undefined &&
    evidenceOf(view).samples.has('vip-arp') &&
    evidenceOf(view).samples.has('flight'),
  judge(view) {
    const limit = limitOf(view, 'outageMs')
    if (!limit) return unknown(missingLimit('outageMs'))
    const { held, limitMs, missing } = vipOwners(view)
    const { readings, odd } = vipClaimsOf(view)
    const takeovers = takeoversIn(spansOf(held, limitMs))
    const judged = takeovers.map((takeover, index) => ({
      takeover,
      ...announcement(view, takeover, takeovers[index + 1], readings, limit, clockSkew(view)),
    }))
    return conclude({
      tolerated: [judged.some(({ afterLimit }) => afterLimit) && withTheTakeover],
      broken: judged.flatMap(({ broken }) => broken),
      missing: [
        ...missing,
        ...odd,
        ...(readings.length === 0 ? [finding('there are no vip-arp samples, so nobody listened')] : []),
        ...(takeovers.length === 0
          ? [finding('by the flight records the VIP never moved, so nothing could be announced')]
          : []),
        ...(readings.length === 0 ? [] : judged.flatMap(({ unheard }) => unheard)),
      ],
      seen: () =>
        finding(
          judged
            .map(
              ({ takeover: { to }, announced }) =>
                `${to.node} announced the VIP ${atTime(announced?.t ?? 0)}, ${sayMs(Math.max(0, (announced?.t ?? 0) - to.first.t))} after it had it`,
            )
            .join('; ') + '; no frame of the old owner followed',
          ...judged.flatMap(({ announced }) => announced?.t ?? []),
        ),
    })
  },
}

function announcement(
  view: ScenarioView,
  { from, to, until }: Takeover,
  next: Takeover | undefined,
  readings: ProbeReading<Claim>[],
  limit: AppliedLimit,
  skewMs: number,
): { announced: ProbeReading<Claim> | undefined; broken: Finding[]; unheard: Finding[]; afterLimit?: boolean } {
  const fault = faultsOf(view).findLast(({ began }) => began <= to.first.t)
  const earliest = Math.min(to.notYet?.t ?? to.first.t, to.first.t) - recordLagMs - skewMs
  const deadline = Math.max((fault?.began ?? 0) + limit.limit, to.first.end + atOnceMs)
  const announced = readings.find(
    ({ t, value }) => t >= earliest && t < until && value?.kind === 'gratuitous' && value.owner === to.node,
  )
  // Frames whose sender cannot be told apart may be anyone's.
  const nameless = readings.some(
    ({ t, value }) => t >= earliest && t <= deadline && value?.kind === 'gratuitous' && !value.known,
  )
  const deaf = gapsIn(readings, { from: earliest, to: Math.min(deadline, evidenceOf(view).last) }, gapMs['vip-arp'])
  const since = fault ? `after ${named(fault)} (${sinceFault(view, to.first.t)})` : sinceFault(view, to.first.t)
  // A history that stops in the middle may stop before the announcement.
  const unfinished =
    view.end === undefined && evidenceOf(view).last < deadline
      ? [
          finding(
            `${to.node} has announced the VIP by ${atTime(deadline).slice(3)} or not: the history ends before that`,
            to.first.t,
          ),
        ]
      : []
  const unheard = [
    ...unfinished,
    ...deaf.map(gap =>
      finding(
        `nobody listened for ARP ${fromTo(gap.from, gap.to)}, when ${to.node} took the VIP ${since}`,
        gap.from,
        gap.to,
      ),
    ),
  ]
  if (!announced) {
    if (unheard.length > 0) return { announced, broken: [], unheard }
    if (nameless)
      return {
        announced,
        broken: [],
        unheard: [
          finding(
            `the VIP was announced after ${to.node} took it, but by a MAC that is not known to be anyone's`,
            to.first.t,
          ),
        ],
      }
    const told = readings.find(
      ({ t, value }) => t >= earliest && t < until && value?.kind === 'unicast' && value.owner === to.node,
    )
    return {
      announced,
      broken: [
        finding(
          `expected a gratuitous ARP from ${to.node} to all within ${limit.said}; ${told ? `the client alone was told, ${atTime(told.t)},` : 'none was heard'} after it took the VIP ${atTime(to.first.t)}, ${since}`,
          to.first.t,
        ),
      ],
      unheard,
    }
  }
  const broken: Finding[] = []
  if (announced.t > deadline) {
    const late = finding(
      `expected a gratuitous ARP from ${to.node} within ${limit.said}; the first came ${atTime(announced.t)}, ${sayMs(announced.t - (fault?.began ?? to.first.t))} ${since}`,
      to.first.t,
      announced.t,
    )
    broken.push(tooLate({ byMs: announced.t - deadline, from: to.first.t, to: announced.t }, late))
  }
  // Its frames count again from when it may have taken the VIP back: after the last look that says it had not, on a
  // busy host some looks before the first that says so.
  const own = Math.min(until, next?.to.notYet?.t ?? until) - recordLagMs - skewMs
  const stale = readings.filter(({ t, value }) => t > announced.t + skewMs && t < own && value?.owner === from.node)
  const [first] = stale
  if (first)
    broken.push(
      finding(
        `expected no frame for the VIP from ${from.node} after ${to.node} announced it ${atTime(announced.t)}; ${stale.length} came, the first ${atTime(first.t)} (${sinceFault(view, first.t)})`,
        announced.t,
        first.t,
      ),
    )
  return {
    announced,
    broken,
    unheard,
    afterLimit: announced.t <= deadline && announced.t > (fault?.began ?? 0) + limit.limit,
  }
}
