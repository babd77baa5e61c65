// Checks that a peer that reports being connected to the primary really has the primary's changes, and that no peer
// ever loses changes that it already had.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import type { ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { atTime, limitOf, missingLimit } from '../../../checks/analysis/say.ts'
import { sayMs } from '../../../time/duration.ts'
import { highestOf, type ConsoleSample, type WatchedSample } from '../probes/console.ts'
import { settings } from '../workload/writes.ts'
import { consolesOf, gapMs, isHalfApart, nodeCalled, pagesOf } from './readings.ts'

export const joinedPeersKeepUp: Check = {
  name: 'joined-peers-keep-up',
  title: 'Connected peers stay in sync',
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
    const acknowledged = attemptsOf(view, settings).flatMap(({ outcome, completed, node, value }) =>
      outcome === 'ok' && node !== undefined && typeof value === 'string' ? [{ t: completed, node, name: value }] : [],
    )
    const primary = acknowledged[0]?.node
    const others = consolesOf(view).filter(({ node }) => node !== primary)
    // After the last write the workload deletes its settings, and the deletions replicate too.
    const to = Math.max(...attemptsOf(view, settings).map(({ completed }) => completed))
    const judged = others.map(({ node, readings }) => {
      const usable = readings.map(reading =>
        isHalfApart(view, [node, primary ?? node], reading) ? { ...reading, value: undefined } : reading,
      )
      const surfaces = [
        { name: `the console of ${node}`, readings: usable },
        ...pagesOf(view).filter(page => page.node === node),
      ]
      const samples = readings.flatMap(({ t, value }) => {
        if (!value?.has || primary === undefined || t > to) return []
        const { has } = value
        const lastChange = lastChangeBefore(view, t)
        // An unresponsive peer is shown as connected until its timeout expires.
        const allowedMs = copy.limit + (lastChange.broken ? alarms.limit : 0)
        const joined = surfaces.filter(
          surface => t - Math.max(lastChange.since, inTouchSince(view, surface.readings, primary, t)) >= allowedMs,
        )
        if (joined.length === 0) return []
        const due = acknowledged.filter(one => one.t <= t - allowedMs)
        const lacking = Object.entries(highestOf(due.map(({ name }) => name))).find(
          ([series, number]) => (has[series] ?? 0) < number,
        )
        // The peer is as overdue as its oldest missing setting.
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
      return { node, samples }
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
        ...judged.flatMap(({ node, samples }): Finding[] => {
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
                    `expected ${node} to have what ${primary} acknowledged ${sayMs(first.allowedMs)} earlier, ` +
                      `as ${first.joined.join(' and ')} showed them connected throughout; ` +
                      `it lacked ${first.lacking.join('')} ${atTime(first.t)} ` +
                      `(${sinceFault(view, first.t)}); limit ${copy.said}`,
                    first.t,
                  ),
                ),
              ]
            : []
        }),
      ],
      missing: [
        ...(primary === undefined ? [finding('no setting was acknowledged, so there was nothing to replicate')] : []),
        ...judged.flatMap(({ node, samples }) =>
          samples.length > 0
            ? []
            : [finding(`${node} was never seen connected to the primary for ${sayMs(copy.limit)}`)],
        ),
        ...others.flatMap(({ odd }) => odd),
      ],
      seen: () =>
        finding(
          `in ${judged.reduce((sum, { samples }) => sum + samples.length, 0)} samples, ` +
            `each connected peer had what ${primary} had acknowledged; limit ${copy.said}`,
        ),
    })
  },
}

/** Faults that are meant to wipe a peer's database. */
const emptying = ['database-destroyed', 'database-damaged']

/** Finds the first sample in which a peer had fewer settings than before, as after a start without its database. */
function fallenBack(
  view: ScenarioView,
  node: string,
  readings: ProbeReading<Partial<WatchedSample>>[],
  names: string[],
): Finding[] {
  const emptied = faultsOf(view).some(fault => fault.node === node && emptying.includes(fault.fault))
  // Only this scenario's settings count: those of an earlier one may be deleted at any time.
  const own = Object.keys(highestOf(names))
  const had: Record<string, number> = {}
  for (const { t, value } of emptied ? [] : readings) {
    if (!value?.has) continue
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
