// Checks that a peer that reports being connected to the primary really has the primary's changes, and that no peer
// ever loses changes that it already had.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { type ProbeReading, memoized } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { atTime, limitOf, missingLimit, type AppliedLimit } from '../../../checks/analysis/format.ts'
import { sayMs } from '../../../time/duration.ts'
import { highestOf, type ConsoleSample } from '../probes/console.ts'
import { settings } from '../workload/writes.ts'
import { consolesOf, gapMs, isHalfApart, nodeCalled, pagesOf, unreadIn, unreadOn } from './readings.ts'
import { always } from '../../../checks/rules.ts'

export const joinedPeersKeepUp: Check = {
  name: 'joined-peers-keep-up',
  title: 'Connected peers stay in sync',
  topic: 'replication',
  judges: always,
  statement:
    'A peer that shows the primary as connected is at most one replication cycle behind, and never loses changes.',
  bounds: ['copyMs', 'alarmsMs'],
  needs: ['workload', 'second-peer', 'peers-by-console', 'deny-list-by-console'],
  applies: view =>
    limitOf(view, 'copyMs') !== undefined &&
    attemptsOf(view, settings).length > 0 &&
    consolesOf(view).some(({ readings }) => readings.some(({ value }) => value?.has !== undefined)),
  judge(view) {
    const copy = limitOf(view, 'copyMs')
    const alarms = limitOf(view, 'alarmsMs')
    if (!copy || !alarms) return unknown(missingLimit(copy ? 'alarmsMs' : 'copyMs'))
    const { primary } = writtenIn(view)
    const others = consolesOf(view).filter(({ node }) => node !== primary)
    const judged = others.map(peer => ({
      node: peer.node,
      samples: connectedSamples(view, peer, { copyMs: copy.limit, alarmsMs: alarms.limit }),
    }))
    return conclude({
      broken: [
        ...others.flatMap(peer => fallenBack(view, peer)),
        ...judged.flatMap(peer => fallenBehind(view, peer, copy)),
      ],
      missing: [
        ...(primary === undefined ? [finding('no setting was acknowledged, so there was nothing to replicate')] : []),
        ...judged.flatMap(({ node, samples }) =>
          samples.length > 0
            ? []
            : [finding(`${node} was never seen connected to the primary for ${sayMs(copy.limit)}`)],
        ),
        ...others.flatMap(peer => [...peer.odd, ...unreadOn(peer, 'peers'), ...unreadDenyList(view, peer)]),
      ],
      seen: () =>
        finding(
          `in ${judged.reduce((sum, { samples }) => sum + samples.length, 0)} samples, ` +
            `each connected peer had what ${primary} had acknowledged; limit ${copy.said}`,
        ),
    })
  },
}

interface Peer {
  node: string
  readings: ReturnType<typeof consolesOf>[number]['readings']
}

/** A sample of a peer that had been connected to the primary for at least `allowedMs`. */
interface ConnectedSample {
  t: number
  allowedMs: number
  /** the surfaces that showed it as connected */
  shownBy: string[]
  /** a setting that it should have had by then */
  lacking: string | undefined
  /** how overdue its oldest missing setting was */
  overdueMs: number
}

const writtenIn = memoized(view => {
  const attempts = attemptsOf(view, settings)
  const acknowledged = attempts.flatMap(({ outcome, completed, node, value }) =>
    outcome === 'ok' && node !== undefined && typeof value === 'string' ? [{ t: completed, node, name: value }] : [],
  )
  // After the last write the workload deletes its settings, and the deletions replicate too.
  const until = Math.max(...attempts.map(({ completed }) => completed))
  return { acknowledged, primary: acknowledged[0]?.node, until }
})

function unreadDenyList(view: ScenarioView, { node, readings }: Peer): Finding[] {
  const unread = readings.filter(({ t, value }) => value && !value.has && t <= writtenIn(view).until)
  return unreadIn(unread, `the deny list on the console of ${node} was`)
}

function connectedSamples(
  view: ScenarioView,
  { node, readings }: Peer,
  { copyMs, alarmsMs }: { copyMs: number; alarmsMs: number },
): ConnectedSample[] {
  const { acknowledged, primary, until } = writtenIn(view)
  if (primary === undefined) return []
  const usable = readings.map(reading =>
    isHalfApart(view, [node, primary], reading) ? { ...reading, value: undefined } : reading,
  )
  const surfaces = [
    { name: `the console of ${node}`, readings: usable },
    ...pagesOf(view).filter(page => page.node === node),
  ]
  return readings.flatMap(({ t, value }) => {
    const has = value?.has
    if (!has || t > until) return []
    const { since, broken } = lastChangeBefore(view, t)
    // An unresponsive peer is shown as connected until its timeout expires.
    const allowedMs = copyMs + (broken ? alarmsMs : 0)
    const shownBy = surfaces
      .filter(surface => t - Math.max(since, inTouchSince(view, surface.readings, primary, t)) >= allowedMs)
      .map(({ name }) => name)
    if (shownBy.length === 0) return []
    const due = acknowledged.filter(setting => setting.t <= t - allowedMs)
    const lacking = lackingAmong(due, has)
    const oldest = lacking ? due.find(setting => lackingAmong([setting], has)) : undefined
    return [{ t, allowedMs, shownBy, lacking, overdueMs: oldest ? t - allowedMs - oldest.t : 0 }]
  })
}

/** The newest of these settings in the first series in which the peer is behind. */
function lackingAmong(due: { name: string }[], has: Record<string, number>): string | undefined {
  const newest = Object.entries(highestOf(due.map(({ name }) => name)))
  return newest.find(([series, number]) => (has[series] ?? 0) < number)?.join('')
}

function fallenBehind(
  view: ScenarioView,
  { node, samples }: { node: string; samples: ConnectedSample[] },
  copy: AppliedLimit,
): Finding[] {
  const behind = samples.filter(({ lacking }) => lacking)
  if (!behind[0]) return []
  const { t, allowedMs, shownBy, lacking } = behind[0]
  const byMs = Math.max(...behind.map(({ overdueMs }) => overdueMs))
  const why =
    `expected ${node} to have what ${writtenIn(view).primary} acknowledged ${sayMs(allowedMs)} earlier, ` +
    `as ${shownBy.join(' and ')} showed them connected throughout; ` +
    `it lacked ${lacking} ${atTime(t)} (${sinceFault(view, t)}); limit ${copy.said}`
  return [tooLate({ byMs, from: t - allowedMs, to: behind.at(-1)?.t ?? t }, finding(why, t))]
}

/** Finds the first sample in which a peer had fewer settings than before, as after a start without its database. */
function fallenBack(view: ScenarioView, { node, readings }: Peer): Finding[] {
  const { acknowledged, until } = writtenIn(view)
  const emptied = faultsOf(view).some(fault => fault.node === node && fault.mechanism === 'data-loss')
  // Only this scenario's settings count: those of an earlier one may be deleted at any time.
  const own = Object.keys(highestOf(acknowledged.map(({ name }) => name)))
  const had: Record<string, number> = {}
  for (const { t, value } of emptied ? [] : readings) {
    if (!value?.has || t > until) continue
    for (const [series, highest] of Object.entries(had)) {
      const now = value.has[series] ?? 0
      if (now < highest)
        return [
          finding(
            `expected ${node} to keep its settings; it had ${series}${highest} before, ` +
              `and ${now === 0 ? 'none of them' : `${series}${now}`} ${atTime(t)} ` +
              `(${sinceFault(view, t)})`,
            t,
          ),
        ]
    }
    for (const series of own) had[series] = value.has[series] ?? 0
  }
  return []
}

/** The time of the last fault or heal, and whether any fault is still active. */
function lastChangeBefore(view: ScenarioView, t: number): { since: number; broken: boolean } {
  const faults = faultsOf(view).filter(({ began }) => began <= t)
  const done = faults.flatMap(({ began, phases }) => [began, ...Object.values(phases)]).filter(at => at <= t)
  return { since: Math.max(-Infinity, ...done), broken: faults.some(fault => ended(fault) > t) }
}

/** Since when the readings have continuously shown the primary as connected; `t` if they do not. */
function inTouchSince(view: ScenarioView, readings: ProbeReading<ConsoleSample>[], primary: string, t: number): number {
  let since = t
  for (const { t: at, value } of readings.filter(reading => reading.t <= t).toReversed()) {
    if (since - at > gapMs || !value || !isInTouchWith(view, value, primary)) return since
    since = at
  }
  return since
}

function isInTouchWith(view: ScenarioView, { peers }: ConsoleSample, node: string): boolean {
  return Object.entries(peers).some(([address, inTouch]) => inTouch && nodeCalled(view, address) === node)
}
