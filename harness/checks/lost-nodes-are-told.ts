// No status page or command keeps showing a lost node as working.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf, type ProbeReading } from './analysis/evidence.ts'
import { ended, named, type FaultTimeline } from './analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import { isDown, lossesOf } from './analysis/losses.ts'
import { atTime, limitOf, isStated, missingLimit, type AppliedLimit } from './analysis/say.ts'
import { limitName } from '../limit-names.ts'

/** A loss of this length must have a sample: status is polled every few seconds, and a poll may be slow. */
const unaskedMs = 30_000
/** Without a stated limit, a loss that stays unreported for this long makes the verdict unknown. */
const unnoticedMs = 20_000

const timeToNotice: Tolerance = {
  name: 'time-to-notice',
  allows: `a node shown as working throughout a loss shorter than the limit (default: ${sayMs(unnoticedMs)})`,
  reason: 'A cluster needs time to tell a lost node from a slow one.',
}

export interface TellersFacts {
  statement: string
  /** the limit for noticing a loss; default: `toldMs` */
  bound?: string
  /** the surfaces report only overall health, so a failure may have another cause than the lost node */
  summary?: true
  /** The surfaces that list the working nodes. A node's own samples do not count while it is lost. */
  tellers(view: ScenarioView): { surface: string; node?: string; readings: ProbeReading<string[]>[] }[]
}

/** What one surface showed during one loss. */
interface Account {
  loss: FaultTimeline
  surface: string
  looks: { t: number; working: boolean }[]
}

export function lostNodesAreTold({ statement, bound: limit = 'toldMs', summary, tellers }: TellersFacts): Check {
  return {
    name: 'lost-nodes-are-told',
    title: 'Lost nodes are reported',
    statement,
    bounds: [limit],
    tolerances: [timeToNotice],
    applies: view => limitOf(view, limit) !== undefined && lossesOf(view).length > 0,
    unwatched: view => tooShortToSample(view, accountsOf(view, tellers)),
    judge(view) {
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const accounts = accountsOf(view, tellers)
      const tooShort = tooShortToSample(view, accounts)
      if (tooShort !== undefined) return unknown(tooShort)
      const late = accounts.map(account => noticedLate(account, appliedLimit))
      const samples = accounts.flatMap(account => account.looks)
      return conclude({
        broken: accounts.flatMap((account, index) => (summary ? undefined : shownAgain(account)) ?? late[index] ?? []),
        missing: [
          ...unasked(view, accounts, appliedLimit),
          ...(isStated(view, limit) ? [] : lossesOf(view).flatMap(loss => neverNoticed(loss, accounts, limit))),
        ],
        seen: () =>
          finding(
            `${samples.length} samples during a loss; none showed the node as working after ${appliedLimit.said}`,
          ),
        tolerated: [
          accounts.some(({ looks: samples }, index) => samples.at(-1)?.working && !late[index]) && timeToNotice,
        ],
      })
    },
  }
}

/** Derives from any surface's readings which nodes it shows as working; undefined if a reading does not say. */
export function showingAsWorking<T>(
  readings: ProbeReading<T>[],
  working: (value: T) => string[] | null | undefined,
): ProbeReading<string[]>[] {
  return readings.map(({ value, ...reading }) => {
    const nodes = value === undefined ? undefined : working(value)
    return nodes ? { ...reading, value: nodes } : reading
  })
}

function accountsOf(view: ScenarioView, tellers: TellersFacts['tellers']): Account[] {
  const losses = lossesOf(view)
  const isLost = (node: string | undefined, t: number): boolean =>
    losses.some(loss => loss.node === node && loss.began <= t && t <= ended(loss))
  const surfaces = tellers(view)
  return losses.flatMap(loss =>
    surfaces.map(({ surface, node, readings }) => ({
      loss,
      surface,
      looks: readings.flatMap(({ t, end, value }) =>
        // An answer that ends after the node's return may show that, even if it was requested earlier.
        value && t > (loss.phases.proven ?? loss.began) && end < ended(loss) && !isLost(node, t)
          ? [{ t, working: value.includes(loss.node) }]
          : [],
      ),
    })),
  )
}

function noticedLate({ loss, surface, looks: samples }: Account, limit: AppliedLimit): Finding | undefined {
  const [first, ...more] = samples.filter(({ t, working }) => working && t > loss.began + limit.limit)
  if (!first) return undefined
  const to = (more.at(-1) ?? first).t
  return tooLate(
    { byMs: to - loss.began - limit.limit, from: loss.began, to },
    violation(
      `${loss.node} to be shown as lost within ${limit.said} of ${named(loss)}`,
      `${surface} still showed it as working ${atTime(first.t)}, ` +
        `${sayMs(first.t - loss.began)} after the ` +
        `fault${more.length > 0 ? `, and in ${more.length} later samples` : ''}`,
      first.t,
    ),
  )
}

/** This needs no limit: nothing can be heard from a node that is down. */
function shownAgain({ loss, surface, looks: samples }: Account): Finding | undefined {
  const missed = samples.find(({ working }) => !working)
  const again = missed && isDown(loss.effect) && samples.find(({ t, working }) => working && t > missed.t)
  if (!again) return undefined
  return finding(
    `${surface} showed ${loss.node} as lost ${atTime(missed.t)} and as working again ${atTime(again.t)}, ` +
      `during ${named(loss)}`,
    again.t,
  )
}

/** Without a sample there is no pass. If a loss was long enough for one, the result is unknown instead: `unasked`. */
function tooShortToSample(view: ScenarioView, accounts: Account[]): string | undefined {
  const longestMs = longestLossMs(view)
  if (longestMs > unaskedMs || accounts.some(({ looks: samples }) => samples.length > 0)) return undefined
  if (lossesOf(view).length === 0) return 'no node was lost'
  return `no status was sampled while a node was lost; the longest loss lasted only ${sayMs(longestMs)}`
}

function longestLossMs(view: ScenarioView): number {
  const { last } = evidenceOf(view)
  return Math.max(0, ...lossesOf(view).map(loss => Math.min(ended(loss), last) - loss.began))
}

/** A loss that outlasts the limit needs a sample after the limit. Any other loss needs a sample at some time. */
function unasked(view: ScenarioView, accounts: Account[], limit: AppliedLimit): Finding[] {
  const longestMs = longestLossMs(view)
  const afterMs = longestMs > limit.limit + unaskedMs ? limit.limit : 0
  const asked = accounts.some(({ loss, looks: samples }) => samples.some(({ t }) => t > loss.began + afterMs))
  if (asked) return []
  const when = afterMs > 0 ? `more than ${limit.said} after` : 'after'
  return [finding(`no status was sampled ${when} a node was lost; the longest loss lasted ${sayMs(longestMs)}`)]
}

function neverNoticed(loss: FaultTimeline, accounts: Account[], limit: string): Finding[] {
  const samples = accounts.flatMap(account => (account.loss === loss ? account.looks : []))
  const last = Math.max(...samples.map(({ t }) => t))
  if (last - loss.began <= unnoticedMs || samples.some(({ working }) => !working)) return []
  return [
    finding(
      `${loss.node} was still shown as working ${sayMs(last - loss.began)} after ${named(loss)}. ` +
        `Set \`limits.${limitName(limit)}\` to the time that the cluster may take to notice`,
      last,
    ),
  ]
}
