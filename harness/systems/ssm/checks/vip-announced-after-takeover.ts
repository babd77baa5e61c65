// Checks that the VIP's new owner broadcasts a gratuitous ARP within the limit, and that the old owner then stays
// silent.
import type { Tolerance } from '../../../tolerance.ts'
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { sayMs } from '../../../time/duration.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding } from '../../../checks/analysis/findings.ts'
import { spansOf, takeoversIn, type Takeover } from '../../../checks/analysis/roles.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { atTime, limitOf, missingLimit, type AppliedLimit } from '../../../checks/analysis/format.ts'
import { announcementOf, vipAnnouncement, type Announcement } from '../../../checks/primary/vip-announcement.ts'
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
  ...vipAnnouncement,
  judges: facts => losesThePrimary(facts) && !facts.duringUpgrade,
  statement:
    'After a takeover, the new active server broadcasts a gratuitous ARP for the VIP within the outage limit, and ' +
    'the old one sends no more ARP frames for it.',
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
    const judged = takeovers.map((takeover, index) => announcement(view, takeover, takeovers[index + 1], limit))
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
        ...(readings.length === 0 ? [] : judged.flatMap(one => one.missing)),
      ],
      seen: () =>
        finding(
          `${judged.map(({ seen }) => seen).join('; ')}; the old owner sent no frame afterwards`,
          ...judged.flatMap(({ frame }) => frame?.t ?? []),
        ),
    })
  },
}

function announcement(
  view: ScenarioView,
  { from, to, until }: Takeover,
  next: Takeover | undefined,
  limit: AppliedLimit,
): Announcement & { seen?: string; afterLimit?: boolean } {
  const { readings } = vipClaimsOf(view)
  const skewMs = clockSkew(view)
  const slackMs = recordLagMs + skewMs
  const began = faultsOf(view).findLast(fault => fault.began <= to.first.t)?.began
  const limitEnds = (began ?? 0) + limit.limit
  const due = { by: Math.max(limitEnds, to.first.end + atOnceMs), from: began ?? to.first.t, limit }
  const earliest = Math.min(to.notYet?.t ?? to.first.t, to.first.t) - slackMs
  const found = announcementOf(
    view,
    { node: to.node, t: to.first.t, did: 'took the VIP', earliest, until, due },
    { called: 'the VIP', readings, gapMs: gapMs['vip-arp'] },
  )
  if (!found.frame) return found
  const announced = found.frame.t
  // The old owner's frames are valid again from when it may have retaken the VIP: after the last sample that shows it
  // had not. On a busy host that can be several periods before the first sample that shows it had.
  const own = Math.min(until, next?.to.notYet?.t ?? until) - slackMs
  const stale = readings.filter(({ t, value }) => t > announced + skewMs && t < own && value?.owner === from.node)
  const rivals = stale
    .slice(0, 1)
    .map(first =>
      finding(
        `expected no frame for the VIP from ${from.node} after ${to.node} announced it ${atTime(announced)}; ` +
          `${stale.length} came, the first ${atTime(first.t)} (${sinceFault(view, first.t)})`,
        announced,
        first.t,
      ),
    )
  return {
    ...found,
    broken: [...found.broken, ...rivals],
    seen:
      `${to.node} announced the VIP ${atTime(announced)}, ` +
      `${sayMs(Math.max(0, announced - to.first.t))} after taking it`,
    afterLimit: announced <= due.by && announced > limitEnds,
  }
}
