// Checks that the VIP's new owner broadcasts a gratuitous ARP within the limit, and that the old owner then stays
// silent.
import type { Tolerance } from '../../../tolerance.ts'
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { sayMs } from '../../../time/duration.ts'
import { evidenceOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultsOf, describeFault, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { spansOf, takeoversIn, type Takeover } from '../../../checks/analysis/roles.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { atTime, limitOf, fromTo, missingLimit, type AppliedLimit } from '../../../checks/analysis/format.ts'
import type { Claim } from '../../../checks/analysis/answers.ts'
import { gapsIn } from '../../../checks/analysis/windows.ts'
import { gapMs, vipClaimsOf, vipOwners } from './readings.ts'
import { losesThePrimary } from '../../../scenario/disruption.ts'

/** The announcement may come one sample before the flight record shows the VIP. */
const recordLagMs = 200

/** If the takeover itself was late, which another check reports, the announcement must follow within this time. */
const atOnceMs = 1000

const withTheTakeover: Tolerance = {
  name: 'announced-with-the-takeover',
  allows: `an announcement after \`limits.outage\`, if it follows the takeover within ${atOnceMs / 1000} s`,
  reason: 'In that case the takeover was late, not its announcement, and the outage check reports it.',
}

export const vipAnnouncedAfterTakeover: Check = {
  name: 'vip-announced-after-takeover',
  title: 'VIP announced after failover',
  topic: 'address announcement',
  judges: facts => losesThePrimary(facts) && !facts.duringUpgrade,
  statement:
    'After a takeover, the new active server broadcasts a gratuitous ARP for the VIP within the outage limit, and ' +
    'the old one sends no more ARP frames for it.',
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
    const { readings, odd: invalid } = vipClaimsOf(view)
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
        ...invalid,
        ...(readings.length === 0 ? [finding('there are no vip-arp samples, so ARP was not captured')] : []),
        ...(takeovers.length === 0
          ? [finding('the flight records show that the VIP never moved, so there was nothing to announce')]
          : []),
        ...(readings.length === 0 ? [] : judged.flatMap(({ unheard }) => unheard)),
      ],
      seen: () =>
        finding(
          judged
            .map(
              ({ takeover: { to }, announced }) =>
                `${to.node} announced the VIP ${atTime(announced?.t ?? 0)}, ` +
                `${sayMs(Math.max(0, (announced?.t ?? 0) - to.first.t))} after taking it`,
            )
            .join('; ') + '; the old owner sent no frame afterwards',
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
  // A frame from an unknown MAC address could be from either server.
  const nameless = readings.some(
    ({ t, value }) => t >= earliest && t <= deadline && value?.kind === 'gratuitous' && !value.known,
  )
  const gaps = gapsIn(readings, { from: earliest, to: Math.min(deadline, evidenceOf(view).last) }, gapMs['vip-arp'])
  const since = fault ? `after ${describeFault(fault)} (${sinceFault(view, to.first.t)})` : sinceFault(view, to.first.t)
  // An incomplete history may end before the announcement.
  const unfinished =
    view.end === undefined && evidenceOf(view).last < deadline
      ? [
          finding(
            `the history ends too early to show whether ${to.node} announced the VIP by ${atTime(deadline).slice(3)}`,
            to.first.t,
          ),
        ]
      : []
  const unheard = [
    ...unfinished,
    ...gaps.map(gap =>
      finding(
        `ARP was not captured ${fromTo(gap.from, gap.to)}, when ${to.node} took the VIP ${since}`,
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
          finding(`the VIP was announced after ${to.node} took it, but from an unknown MAC address`, to.first.t),
        ],
      }
    const unicast = readings.find(
      ({ t, value }) => t >= earliest && t < until && value?.kind === 'unicast' && value.owner === to.node,
    )
    return {
      announced,
      broken: [
        finding(
          `expected a broadcast gratuitous ARP from ${to.node} within ${limit.said}; ` +
            `${unicast ? `only a unicast reached the client, ${atTime(unicast.t)},` : 'none was captured'} ` +
            `after it took the VIP ${atTime(to.first.t)}, ${since}`,
          to.first.t,
        ),
      ],
      unheard,
    }
  }
  const broken: Finding[] = []
  if (announced.t > deadline) {
    const late = finding(
      `expected a gratuitous ARP from ${to.node} within ${limit.said}; the first came ${atTime(announced.t)}, ` +
        `${sayMs(announced.t - (fault?.began ?? to.first.t))} ${since}`,
      to.first.t,
      announced.t,
    )
    broken.push(tooLate({ byMs: announced.t - deadline, from: to.first.t, to: announced.t }, late))
  }
  // The old owner's frames are valid again from when it may have retaken the VIP: after the last sample that shows it
  // had not. On a busy host that can be several periods before the first sample that shows it had.
  const own = Math.min(until, next?.to.notYet?.t ?? until) - recordLagMs - skewMs
  const stale = readings.filter(({ t, value }) => t > announced.t + skewMs && t < own && value?.owner === from.node)
  const [first] = stale
  if (first)
    broken.push(
      finding(
        `expected no frame for the VIP from ${from.node} after ${to.node} announced it ${atTime(announced.t)}; ` +
          `${stale.length} came, the first ${atTime(first.t)} (${sinceFault(view, first.t)})`,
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
