// All views of a cluster agree: its pages, consoles, databases and the network. A view may lag up to the limit.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Tolerance } from '../tolerance.ts'
import type { ProbeReading } from './analysis/evidence.ts'
import { faultsOf, sinceFault } from './analysis/faults.ts'
import { conclude, finding, tooLate, type Finding } from './analysis/findings.ts'
import { limitOf, fromTo, isStated, missingLimit, type AppliedLimit } from './analysis/say.ts'
import { missingFrom, type TimeWindow } from './analysis/watch.ts'

/**
 * One surface's answers to one question. `says` is null if it responded without an answer, and undefined if it did not
 * respond.
 */
export interface View {
  surface: string
  looks: { t: number; end: number; says: string | null | undefined }[]
  /** a longer gap between samples ends an answer */
  limitMs: number
}

/** A question that several surfaces answer: `which server is active`. */
export interface ViewQuestion {
  what: string
  views: View[]
}

export interface ViewsFacts {
  /** the check's id; default: `views-agree` */
  name?: string
  title?: string
  statement: string
  /** for a pass: `GUI, console and wire agree on who is active` */
  agreed: string
  /** the name of the limit for how long a view may lag; default: `viewsAgreeMs` */
  bound?: string
  /** other limits that the questions use */
  bounds?: string[]
  applies(view: ScenarioView): boolean
  questions(view: ScenarioView): ViewQuestion[]
  /** The gaps in the surfaces' samples. */
  missing(view: ScenarioView, limit: AppliedLimit): Finding[]
}

const lastingMs = 30_000

const lagAtTheEnd: Tolerance = {
  name: 'view-lag-at-the-end',
  allows: `without a stated limit, views that have disagreed for at most ${sayMs(lastingMs)} when the scenario ends`,
  reason: 'A view may be about to catch up: gossip, for example, retries a lost node every 30 s.',
}

export function viewsAgree({
  name = 'views-agree',
  title = 'Consistent status',
  statement,
  agreed,
  bound: lag = 'viewsAgreeMs',
  bounds: limits = [],
  applies,
  questions,
  missing,
}: ViewsFacts): Check {
  return {
    name,
    title,
    statement,
    bounds: [lag, ...limits],
    tolerances: [lagAtTheEnd],
    applies: view => limitOf(view, lag) !== undefined && applies(view),
    judge(view) {
      const limit = limitOf(view, lag)
      if (!limit) return unknown(missingLimit(lag))
      const asked = questions(view)
      const open = isStated(view, lag) ? [] : asked.flatMap(question => apartAtTheEnd(view, question))
      return conclude({
        broken: asked.flatMap(({ what, views }) => disagreements(view, what, views, limit)),
        missing: [
          ...missing(view, limit),
          ...open.flatMap(({ lengthMs, doubt }) => (lengthMs > lastingMs ? doubt : [])),
        ],
        tolerated: [open.some(({ lengthMs }) => lengthMs <= lastingMs) && lagAtTheEnd],
        seen: () => finding(`${agreed}; none lagged longer than ${limit.said}`),
      })
    },
  }
}

/** Without a stated limit, views that still disagree at the end may disagree for ever. */
function apartAtTheEnd(view: ScenarioView, { what, views }: ViewQuestion): { lengthMs: number; doubt: Finding }[] {
  const worst = disagreementsOf(view, views, lastingMs).find(({ lasts }) => lasts)
  if (!worst) return []
  const why = `it is unknown whether all views ever agree on ${what}: ${told(view, worst)}`
  return [{ lengthMs: worst.lengthMs, doubt: finding(why, worst.from, worst.to) }]
}

/** Builds a view from readings. `limitMs` is the longest gap after which its last answer still holds. */
export function viewOf<T>(
  surface: string,
  readings: ProbeReading<T>[],
  limitMs: number,
  says: (value: T) => string | null,
): View {
  return {
    surface,
    limitMs,
    looks: readings.map(({ t, end, value }) => ({ t, end, says: value === undefined ? undefined : says(value) })),
  }
}

/** The gaps in the samples of a surface that should answer throughout. */
export function unspoken(
  view: ScenarioView,
  surface: string,
  readings: ProbeReading<unknown>[],
  gapMs: number,
  tolerated: TimeWindow[] = [],
): Finding[] {
  return readings.some(({ value }) => value !== undefined)
    ? missingFrom(view, `sample of ${surface}`, readings, gapMs, tolerated)
    : [finding(`${surface} never answered`)]
}

/** The same view, without its answers outside these windows. */
export function within(stretches: TimeWindow[], { looks: samples, ...view }: View): View {
  return {
    ...view,
    looks: samples.map(sample =>
      stretches.some(({ from, to }) => sample.t >= from && sample.end <= to) ? sample : { ...sample, says: null },
    ),
  }
}

interface Stretch {
  says: string
  /** certain from the end of the first sample to the start of the last */
  from: number
  to: number
  /** the surface gave no other answer afterwards */
  isLast?: true
}

/**
 * Two surfaces disagree while one gives the same answer throughout and the other keeps contradicting it, with no break
 * as long as the limit. A disagreement that had ended before the next fault does not continue after it, because a view
 * may lag again after each change.
 */
function disagreements(view: ScenarioView, what: string, views: View[], limit: AppliedLimit): Finding[] {
  const found = disagreementsOf(view, views, limit.limit).filter(({ lengthMs }) => lengthMs > limit.limit)
  const [worst] = found
  if (!worst) return []
  const others = new Set(found.map(({ pair }) => pair)).size - 1
  const also = others > 0 ? `; other pairs of views that disagree: ${others}` : ''
  return [
    tooLate(
      { byMs: worst.lengthMs - limit.limit, from: worst.from, to: worst.to },
      finding(
        `expected all views to agree on ${what} within ${limit.said}; ${told(view, worst)}${also}`,
        worst.from,
        worst.to,
      ),
    ),
  ]
}

interface Contradiction {
  said: string
  against: string
  from: number
  to: number
  lengthMs: number
  /** the contradiction had not ended at the last sample */
  lasts: boolean
}

type Disagreement = Contradiction & { pair: string; fickle: string; firm: string }

function told(view: ScenarioView, { fickle, firm, said, against, from, to, lengthMs }: Disagreement): string {
  return (
    `${fickle} said ${said} while ${firm} said ${against}, for ${sayMs(lengthMs)}, ` +
    `${fromTo(from, to)} (${sinceFault(view, from)})`
  )
}

/** Every contradiction between two views, the longest first. A break longer than `limitMs` ends one. */
function disagreementsOf(view: ScenarioView, views: View[], limitMs: number): Disagreement[] {
  const steady = views.map(stretchesOf)
  const faults = faultsOf(view).map(({ began }) => began)
  const found = views.flatMap((fickle, index) =>
    views.flatMap((firm, other) => {
      if (index === other) return []
      const pair = { pair: [index, other].sort((a, b) => a - b).join(), fickle: fickle.surface, firm: firm.surface }
      return contradictions(fickle, steady[other] as Stretch[], limitMs, faults).map(one => ({ ...pair, ...one }))
    }),
  )
  return found.sort((a, b) => b.lengthMs - a.lengthMs)
}

function contradictions(fickle: View, firm: Stretch[], limitMs: number, faults: number[]): Contradiction[] {
  let index = 0
  /** `over`: when the contradiction ended */
  const chains: { said: string; stretch: Stretch; from: number; to: number; over: number }[] = []
  for (const { t, end, says } of fickle.looks) {
    if (says === undefined) continue
    const chain = chains.at(-1)
    while (firm[index] && (firm[index] as Stretch).to < end) index += 1
    const stretch = firm[index]
    // The other view was not read again, so this sample does not end the contradiction.
    if (!stretch && chain?.stretch.isLast && says === chain.said) continue
    if (says === null || !stretch || stretch.from > t || stretch.says === says) {
      if (chain) chain.over = Math.min(chain.over, t)
      continue
    }
    const goesOn =
      chain?.stretch === stretch &&
      t - chain.to <= Math.max(limitMs, fickle.limitMs) &&
      !faults.some(began => began > chain.over && began <= t)
    if (goesOn) Object.assign(chain, { to: t, over: Infinity })
    else chains.push({ said: says, stretch, from: end, to: t, over: Infinity })
  }
  return chains.map(({ said, stretch, from, to, over }, position) => ({
    said,
    against: stretch.says,
    from,
    to,
    lengthMs: to - from,
    lasts: position === chains.length - 1 && over === Infinity,
  }))
}

/** The periods in which a view gave the same answer. A different answer ends one, and so does a gap over `limitMs`. */
function stretchesOf({ looks: samples, limitMs }: View): Stretch[] {
  const stretches: Stretch[] = []
  let open: (Stretch & { asked: number }) | undefined
  for (const { t, end, says } of samples) {
    if (says === undefined) continue
    if (open && open.says === says && t - open.asked <= limitMs) Object.assign(open, { to: t, asked: end })
    else {
      open = says === null ? undefined : { says, from: end, to: t, asked: end }
      if (open) stretches.push(open)
    }
  }
  if (open) open.isLast = true
  return stretches
}

/** Missing evidence if a page does not load for longer than `limitMs` although its endpoint (`the VIP`) answers. */
export function silentPage(
  gui: ProbeReading<unknown>[],
  answers: ProbeReading<{ ok: boolean }>[],
  { door: endpoint, watch, limitMs }: { door: string; watch: TimeWindow; limitMs: number },
): Finding[] {
  const spoken = gui.filter(({ value, t }) => value !== undefined && t > watch.from && t < watch.to).map(({ t }) => t)
  return [...spoken, watch.to].flatMap((moment, index) => {
    const spoke = spoken[index - 1] ?? watch.from
    if (moment - spoke <= limitMs) return []
    const from = answers.findLast(({ t, value }) => t > spoke && t < moment && value?.ok !== true)?.end ?? spoke
    if (moment - from <= limitMs || !answers.some(({ t }) => t > from && t < moment)) return []
    return [
      finding(
        `the web UI showed nothing for ${sayMs(moment - from)}, ${fromTo(from, moment)}, although ${endpoint} answered`,
        from,
        moment,
      ),
    ]
  })
}
