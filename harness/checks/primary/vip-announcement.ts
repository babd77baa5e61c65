// Judges whether a VIP's new owner has told its network in time, so that clients stop sending to the old one.
import type { Check, ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Claim } from '../analysis/answers.ts'
import { evidenceOf, type ProbeReading } from '../analysis/evidence.ts'
import { describeFault, faultsOf, sinceFault } from '../analysis/faults.ts'
import { finding, tooLate, type Finding } from '../analysis/findings.ts'
import { atTime, fromTo, type AppliedLimit } from '../analysis/format.ts'
import { gapsIn } from '../analysis/windows.ts'

/** What the check is on every system. Each system finds the takeovers in its own way. */
export const vipAnnouncement: Pick<Check, 'name' | 'title' | 'topic' | 'bounds'> = {
  name: 'vip-announced-after-takeover',
  title: 'VIP announced after failover',
  topic: 'address announcement',
  bounds: ['outageMs'],
}

export interface VipTakeover {
  /** the new owner */
  node: string
  /** when it was first seen with the VIP */
  t: number
  /** what it did then: `took the VIP` */
  did: string
  /** its announcement counts from `earliest` to `until` */
  earliest: number
  until: number
  /** absent if the announcement may take any time; the limit is counted from `from` */
  due?: { by: number; from: number; limit: AppliedLimit }
}

export interface ArpCapture {
  /** what sentences call the address: `the VIP` */
  called: string
  readings: ProbeReading<Claim>[]
  /** the longest allowed gap between the readings */
  gapMs: number
}

export interface Announcement {
  frame: ProbeReading<Claim> | undefined
  broken: Finding[]
  missing: Finding[]
}

export function announcementOf(view: ScenarioView, takeover: VipTakeover, capture: ArpCapture): Announcement {
  const { node, t, did, due } = takeover
  const frame = frameOf(takeover, capture, 'gratuitous', 'request')
  const missing = unheard(view, takeover, capture)
  const expected = `gratuitous ARP from ${node}${due ? ` within ${due.limit.said}` : ''}`
  if (frame) {
    if (!due || frame.t <= due.by) return { frame, broken: [], missing }
    const observed = `the first came ${atTime(frame.t)}, ${sayMs(frame.t - due.from)} ${sinceCause(view, t)}`
    const late = finding(`expected a ${expected}; ${observed}`, t, frame.t)
    return { frame, broken: [tooLate({ byMs: frame.t - due.by, from: t, to: frame.t }, late)], missing }
  }
  const doubts = missing.length > 0 ? missing : nameless(takeover, capture)
  if (doubts.length > 0) return { frame, broken: [], missing: doubts }
  const unicast = frameOf(takeover, capture, 'unicast')
  const captured = unicast ? `only a unicast reached the client, ${atTime(unicast.t)},` : 'none was captured'
  const observed = `${captured} after it ${did} ${atTime(t)}, ${sinceCause(view, t)}`
  return { frame, broken: [finding(`expected a broadcast ${expected}; ${observed}`, t)], missing }
}

function frameOf(
  { node, earliest, until }: VipTakeover,
  { readings }: ArpCapture,
  ...kinds: Claim['kind'][]
): ProbeReading<Claim> | undefined {
  return readings.find(
    ({ t, value }) => t >= earliest && t < until && value?.owner === node && kinds.includes(value.kind),
  )
}

function unheard(view: ScenarioView, takeover: VipTakeover, { called, readings, gapMs }: ArpCapture): Finding[] {
  const { node, t, did, earliest, due } = takeover
  const { last } = evidenceOf(view)
  const by = due?.by ?? t
  const unfinished = `the history ends too early to show whether ${node} announced ${called} by ${atTime(by).slice(3)}`
  return [
    ...(view.end === undefined && last < by ? [finding(unfinished, t)] : []),
    ...gapsIn(readings, { from: earliest, to: Math.min(by, last) }, gapMs).map(({ from, to }) =>
      finding(`ARP was not captured ${fromTo(from, to)}, when ${node} ${did} ${sinceCause(view, t)}`, from, to),
    ),
  ]
}

/** A frame from an unknown MAC address could be from any node. */
function nameless({ node, t, earliest, due }: VipTakeover, { called, readings }: ArpCapture): Finding[] {
  const isNameless = ({ t: sent, value }: ProbeReading<Claim>): boolean =>
    sent >= earliest && sent <= (due?.by ?? t) && value?.kind === 'gratuitous' && !value.known
  return readings.some(isNameless)
    ? [finding(`${called} was announced after ${node} took it, but from an unknown MAC address`, t)]
    : []
}

function sinceCause(view: ScenarioView, t: number): string {
  const fault = faultsOf(view).findLast(({ began }) => began <= t)
  return fault ? `after ${describeFault(fault)} (${sinceFault(view, t)})` : sinceFault(view, t)
}
