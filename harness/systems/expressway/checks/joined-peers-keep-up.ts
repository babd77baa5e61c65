// A peer that says it is in touch with the primary has what was set there: what looks joined is joined. And whatever
// becomes of it, it keeps what it had.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import type { ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { atTime, limitOf, missingLimit } from '../../../checks/analysis/say.ts'
import { sayMs } from '../../../time/duration.ts'
import { highestOf, type ConsoleSample, type WatchedSample } from '../probes/console.ts'
import { settings } from '../writes.ts'
import { consolesOf, gapMs, isHalfApart, nodeCalled, pagesOf } from './readings.ts'

export const joinedPeersKeepUp: Check = {
  name: 'joined-peers-keep-up',
  title: 'Connected peers stay in sync',
  statement:
    'While console or page of a peer says that it is in touch with the primary, it has all that was set there a copy cycle before; and it never has less than it had.',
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
    const acknowledged = attemptsOf(view, settings).flatMap(({ outcome, completed, node, value }) =>
      outcome === 'ok' && node !== undefined && typeof value === 'string' ? [{ t: completed, node, name: value }] : [],
    )
    const primary = acknowledged[0]?.node
    const others = consolesOf(view).filter(({ node }) => node !== primary)
    // After the last one all of them are removed, and that is copied, too.
    const to = Math.max(...attemptsOf(view, settings).map(({ completed }) => completed))
    const judged = others.map(({ node, readings }) => {
      const telling = readings.map(reading =>
        isHalfApart(view, [node, primary ?? node], reading) ? { ...reading, value: undefined } : reading,
      )
      const surfaces = [
        { name: `the console of ${node}`, readings: telling },
        ...pagesOf(view).filter(page => page.node === node),
      ]
      const samples = readings.flatMap(({ t, value }) => {
        if (!value?.has || primary === undefined || t > to) return []
        const { has } = value
        const calm = calmSince(view, t)
        // A silent peer is called in touch until it is found out.
        const allowedMs = copy.limit + (calm.broken ? alarms.limit : 0)
        const joined = surfaces.filter(
          surface => t - Math.max(calm.since, inTouchSince(view, surface.readings, primary, t)) >= allowedMs,
        )
        if (joined.length === 0) return []
        const due = acknowledged.filter(one => one.t <= t - allowedMs)
        const lacking = Object.entries(highestOf(due.map(({ name }) => name))).find(
          ([series, number]) => (has[series] ?? 0) < number,
        )
        // It is overdue by as long as the oldest missing setting has been.
        const oldest =
          lacking &&
          due.find(({ name }) =>
            Object.entries(highestOf([name])).some(([series, number]) => (has[series] ?? 0) < number),
          )
        return [
          {
            t,
            overdueMs: t - allowedMs - (oldest?.t ?? t),
            joined: joined.map(({ name }) => name),
            allowedMs,
            lacking,
          },
        ]
      })
      return { node, looks: samples }
    })
    return conclude({
      broken: [
        ...others.flatMap(({ node, readings }) =>
          fallenBack(
            view,
            node,
            readings.filter(({ t }) => t <= to),
            acknowledged.map(({ name }) => name),
          ),
        ),
        ...judged.flatMap(({ node, looks: samples }): Finding[] => {
          const lacks = samples.filter(({ lacking }) => lacking)
          const [first] = lacks
          return first?.lacking
            ? [
                tooLate(
                  {
                    byMs: Math.max(...lacks.map(({ overdueMs }) => overdueMs)),
                    from: first.t - first.allowedMs,
                    to: lacks.at(-1)?.t ?? first.t,
                  },
                  finding(
                    `expected ${node} to have what ${primary} acknowledged ${sayMs(first.allowedMs)} before, for ${first.joined.join(' and ')} called the two in touch all that time; it lacked ${first.lacking.join('')} ${atTime(first.t)} (${sinceFault(view, first.t)}); allowed are ${copy.said}`,
                    first.t,
                  ),
                ),
              ]
            : []
        }),
      ],
      missing: [
        ...(primary === undefined
          ? [finding('no setting was acknowledged, so there was nothing to keep up with')]
          : []),
        ...judged.flatMap(({ node, looks: samples }) =>
          samples.length > 0
            ? []
            : [finding(`${node} was never seen in touch with the primary for ${sayMs(copy.limit)}`)],
        ),
        ...others.flatMap(({ odd }) => odd),
      ],
      seen: () =>
        finding(
          `in ${judged.reduce((sum, { looks: samples }) => sum + samples.length, 0)} looks each joined peer had what ${primary} had acknowledged; allowed are ${copy.said}`,
        ),
    })
  },
}

/** By these a peer loses its database, and is to. */
const emptying = ['database-destroyed', 'database-damaged']

/** The first time that it had less of what clients had set than before, as after a start without its database. */
function fallenBack(
  view: ScenarioView,
  node: string,
  readings: ProbeReading<Partial<WatchedSample>>[],
  names: string[],
): Finding[] {
  const emptied = faultsOf(view).some(fault => fault.node === node && emptying.includes(fault.fault))
  // What an earlier scenario made may be deleted now.
  const own = Object.keys(highestOf(names))
  const had: Record<string, number> = {}
  for (const { t, value } of emptied ? [] : readings) {
    if (!value?.has) continue
    for (const [series, highest] of Object.entries(had)) {
      const now = value.has[series] ?? 0
      if (now < highest)
        return [
          finding(
            `expected ${node} to keep what it had; it had ${series}${highest} before, and ${now === 0 ? 'nothing of it' : `${series}${now}`} ${atTime(t)} (${sinceFault(view, t)})`,
            t,
          ),
        ]
    }
    for (const series of own) had[series] = value.has[series] ?? 0
  }
  return []
}

/** When something was done to the cluster last, and whether any of it is in force. */
function calmSince(view: ScenarioView, t: number): { since: number; broken: boolean } {
  const faults = faultsOf(view).filter(({ began }) => began <= t)
  const done = faults.flatMap(({ began, phases }) => [began, ...Object.values(phases)]).filter(at => at <= t)
  return { since: Math.max(-Infinity, ...done), broken: faults.some(fault => ended(fault) > t) }
}

/** Since when that surface has said so without a break; `t` itself where it does not. */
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
