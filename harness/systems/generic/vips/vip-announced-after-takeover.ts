// A node that takes over a VIP announces it. The VIP need not be on the primary, so only ARP says who has it.
import type { ScenarioView } from '../../../check.ts'
import { firstFault } from '../../../checks/analysis/endpoint-probes.ts'
import { lacks, memoized } from '../../../checks/analysis/evidence.ts'
import { conclude, finding, violation, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime, fromTo, limitOf, listed } from '../../../checks/analysis/format.ts'
import type { ReactiveCheck } from '../../../checks/judge.ts'
import {
  announcementOf,
  vipAnnouncement,
  type Announcement,
  type VipTakeover,
} from '../../../checks/primary/vip-announcement.ts'
import { exemptionsOf } from '../../../scenario/exemption.ts'
import { capturesOf, contestedAmong, type VipCapture } from './captures.ts'
import { rivalriesIn } from './rival-answers.ts'

/** No target file says whether an address is a VIP, so it is listed only if ARP has shown that one moved. */
export const vipAnnouncedAfterTakeover: ReactiveCheck = {
  ...vipAnnouncement,
  statement: 'A node that takes over a virtual IP address broadcasts that by ARP, within the outage limit.',
  applies: () => false,
  alsoIf: view => !isExempt(view) && announcementsIn(view).length + lastingRivalsIn(view).length > 0,
  judge(view) {
    const announcements = announcementsIn(view)
    return conclude({
      broken: [...announcements.flatMap(({ broken }) => broken), ...lastingRivalsIn(view)],
      missing:
        announcements.length === 0
          ? [finding('ARP showed no address that moved from one node to another')]
          : announcements.flatMap(({ frame, missing }) => (frame ? [] : missing)),
      seen: () =>
        finding(
          announcements.map(({ seen }) => seen).join('; '),
          ...announcements.flatMap(({ frame }) => frame?.t ?? []),
        ),
    })
  },
  measure: view => ({ caveats: capturesOf(view).flatMap(capture => caveatOn(view, capture) ?? []) }),
}

function isExempt({ begin }: ScenarioView): boolean {
  return exemptionsOf(begin, { hasFault: true }).some(({ check }) => check === vipAnnouncement.name)
}

const announcementsIn = memoized((view): (Announcement & { seen: string })[] =>
  capturesOf(view)
    .filter(({ passesBroadcasts }) => passesBroadcasts)
    .flatMap(capture =>
      takeoversIn(view, capture).map(takeover => {
        const found = announcementOf(view, takeover, capture)
        return { ...found, seen: `${takeover.node} announced ${capture.called} ${atTime(found.frame?.t ?? 0)}` }
      }),
    ),
)

/** The owner is the machine that has announced the address last, or that is the only one to answer for it. */
function takeoversIn(view: ScenarioView, { called, frames }: VipCapture): VipTakeover[] {
  const limit = limitOf(view, 'outageMs')
  const contested = new Set(contestedAmong(frames.filter(({ kind }) => kind !== 'request')))
  const proofs = frames.filter(
    frame => frame.kind === 'gratuitous' || (frame.kind === 'reply' && frame.known && !contested.has(frame)),
  )
  const changes = proofs.flatMap((to, index) => {
    const from = proofs[index - 1]
    return from && from.owner !== to.owner ? { from, to } : []
  })
  return changes.flatMap(({ from, to }, index) => {
    if (!from.known || !to.known) return []
    const until = changes[index + 1]?.to.t ?? Infinity
    const due = limit && { by: to.t + limit.limit, from: to.t, limit }
    return {
      node: to.owner,
      t: to.t,
      did: `was first heard with ${called}`,
      earliest: from.t,
      until,
      ...(due && { due }),
    }
  })
}

/** Without a single primary, no check for split brain runs. Nodes that shared the address from the start may do so. */
const lastingRivalsIn = memoized((view): Finding[] => {
  if (!view.run?.target?.activeActive && !lacks(view, 'holder')) return []
  return capturesOf(view).flatMap(capture => {
    const rivalries = rivalriesIn(view, capture)
    const last = rivalries.at(-1) ?? []
    const [from = 0, to = 0] = [last[0]?.t, last.at(-1)?.t]
    const isNew = (rivalries[0]?.[0]?.t ?? -Infinity) > firstFault(view)
    if (!view.end || !isNew || capture.frames.some(({ t, known, kind }) => known && kind === 'reply' && t > to))
      return []
    const nodes = listed([...new Set(last.map(({ owner }) => owner))].sort())
    return violation(`one node to answer ARP requests for ${capture.called}`, `${nodes} did ${fromTo(from, to)}`, from)
  })
})

function caveatOn(view: ScenarioView, capture: VipCapture): string | undefined {
  const { called, frames, whyUnchecked, passesBroadcasts } = capture
  const extent = frames.some(({ known }) => known) ? 'only partly' : 'not'
  if (whyUnchecked) return `ARP was ${extent} checked for ${called}: ${whyUnchecked}`
  return !passesBroadcasts && takeoversIn(view, capture).length > 0
    ? `${called} moved without an announcement, but the network may pass none: no broadcast of a node was captured`
    : undefined
}
