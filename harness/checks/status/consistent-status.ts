// All views of a cluster agree: its pages, consoles, databases and the network. After a change, a view may lag up to
// the limit. Once it has caught up, it must stay right.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { ProbeReading } from '../analysis/evidence.ts'
import { faultsOf, sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { noticeMs, stableMs } from '../analysis/health.ts'
import { timelineOf, type Phase } from '../analysis/phases.ts'
import { runsOf, sampleOf, takenIn, type SampleRun } from '../analysis/samples.ts'
import { limitOf, fromTo, missingLimit, type AppliedLimit } from '../analysis/format.ts'
import { missingFrom, type TimeWindow } from '../analysis/windows.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/**
 * One source's answers to one question. `says` is null if it responded without an answer, and undefined if it did not
 * respond.
 */
export interface View {
  surface: string
  looks: { t: number; end: number; says: string | null | undefined }[]
  /** a longer gap between samples ends an answer */
  limitMs: number
}

/** A question that several sources answer: `which server is active`. */
export interface ViewQuestion {
  what: string
  views: View[]
}

export interface ViewsFacts {
  /** the check's id; default: `consistent-status` */
  name?: string
  title?: string
  statement: string
  /** for a pass: `GUI, console and wire agree on who is active` */
  agreed: string
  /** the name of the limit for how long a view may lag; default: `viewsAgreeMs` */
  bound?: string
  /** other limits that the questions use */
  bounds?: string[]
  /** the answers also change without a fault, as a configuration does, so only the limit applies */
  changesAnyTime?: true
  applies(view: ScenarioView): boolean
  questions(view: ScenarioView): ViewQuestion[]
  /** The gaps in the sources' samples. */
  missing(view: ScenarioView, limit: AppliedLimit): Finding[]
}

export function consistentStatus({
  name = storedId('check', 'consistent-status'),
  title = 'Consistent status',
  statement,
  agreed,
  bound: lag = 'viewsAgreeMs',
  bounds: limits = [],
  changesAnyTime,
  applies,
  questions,
  missing,
}: ViewsFacts): Check {
  return {
    name,
    title,
    topic: 'status reporting',
    judges: always,
    required: 'after-recovery',
    statement,
    bounds: [lag, ...limits],
    applies: view => limitOf(view, lag) !== undefined && applies(view),
    judge(view) {
      const limit = limitOf(view, lag)
      if (!limit) return unknown(missingLimit(lag))
      const asked = questions(view)
      const steady = changesAnyTime ? [] : asked
      const late = asked.flatMap(({ what, views }) => disagreements(view, what, views, limit))
      return conclude({
        broken: late.length > 0 ? late : steady.flatMap(question => relapses(view, question).slice(0, 1)),
        missing: [...missing(view, limit), ...steady.flatMap(question => apartAtTheEnd(view, question, limit))],
        seen: () => finding(`${agreed}; none lagged longer than ${limit.said}`),
      })
    },
  }
}

/** Views that still disagree at the end may disagree for ever. */
function apartAtTheEnd(view: ScenarioView, { what, views }: ViewQuestion, { limit }: AppliedLimit): Finding[] {
  const worst = disagreementsOf(view, views, limit).find(({ lastsSince, to }) => to - lastsSince >= stableMs)
  if (!worst) return []
  return [
    finding(
      `it is unknown whether all views ever agree on ${what}: ${describeDisagreement(view, worst)}`,
      worst.from,
      worst.to,
    ),
  ]
}

/** While one view gives the same answer to the end of a steady phase, another must not leave it and come back. */
function relapses(view: ScenarioView, { what, views }: ViewQuestion): Finding[] {
  const phases = timelineOf(view).phases.filter(({ name }) => name === 'failed-over' || name === 'recovered')
  const settled = views.flatMap(reference =>
    answerPeriodsOf(reference).flatMap(period =>
      phases
        .filter(({ to }) => period.from < to && period.to + reference.limitMs >= to)
        .map(phase => ({ reference, period, phase })),
    ),
  )
  return settled.flatMap(({ reference, period, phase }) =>
    views.flatMap(dissenter =>
      departuresOf(dissenter, period, phase).map(({ from, to, samples: [{ why: said = '' }] }) => {
        const pair = { dissenter: dissenter.surface, reference: reference.surface, said, against: period.says }
        return violation(
          `all views to keep agreeing on ${what}`,
          describeDisagreement(view, { ...pair, from, to, lengthMs: to - from }),
          from,
          to,
        )
      }),
    ),
  )
}

/** A view's first other answer since the fault may be a late echo of it, unless the heal is long past. */
function departuresOf({ looks }: View, { says, from, to }: AnswerPeriod, phase: Phase): SampleRun[] {
  const { requested = phase.from, healed = Infinity } = phase.episode ?? {}
  const samples = takenIn({ from: requested, to }, looks).map(sample =>
    sampleOf(sample, sample.says === says ? undefined : (sample.says ?? null)),
  )
  const agreed = runsOf(samples, 'good').filter(run => run.to >= Math.max(from, phase.from))
  return runsOf(samples, 'bad')
    .filter((run, index) => index > 0 || run.from > healed + noticeMs)
    .filter(run => run.samples.length > 1 && run.from < phase.to)
    .filter(run => agreed.some(one => one.to < run.from) && agreed.some(one => one.from > run.to))
    .filter((run, _, all) => all.length > 1 || Math.min(run.to, phase.to) - run.from >= stableMs)
}

/** Builds a view from readings. `limitMs` is the longest gap after which its last answer still holds. */
export function viewOf<T>(
  source: string,
  readings: ProbeReading<T>[],
  limitMs: number,
  says: (value: T) => string | null,
): View {
  return {
    surface: source,
    limitMs,
    looks: readings.map(({ t, end, value }) => ({ t, end, says: value === undefined ? undefined : says(value) })),
  }
}

/** The gaps in the samples of a source that should answer throughout. */
export function missingSamples(
  view: ScenarioView,
  source: string,
  readings: ProbeReading<unknown>[],
  gapMs: number,
  tolerated: TimeWindow[] = [],
): Finding[] {
  return readings.some(({ value }) => value !== undefined)
    ? missingFrom(view, `sample of ${source}`, readings, gapMs, tolerated)
    : [finding(`${source} never answered`)]
}

/** The same view, without its answers outside these windows. */
export function within(periods: TimeWindow[], { looks: samples, ...view }: View): View {
  return {
    ...view,
    looks: samples.map(sample =>
      periods.some(({ from, to }) => sample.t >= from && sample.end <= to) ? sample : { ...sample, says: null },
    ),
  }
}

interface AnswerPeriod {
  says: string
  /** certain from the end of the first sample to the start of the last */
  from: number
  to: number
  /** the source gave no other answer afterwards */
  isLast?: true
}

/**
 * Two sources disagree while one gives the same answer throughout and the other keeps contradicting it, with no break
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
        `expected all views to agree on ${what} within ${limit.said}; ${describeDisagreement(view, worst)}${also}`,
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
  /** since when it had lasted without a break at the last sample; Infinity if it had ended */
  lastsSince: number
}

type Disagreement = Contradiction & { pair: string; dissenter: string; reference: string }

function describeDisagreement(
  view: ScenarioView,
  { dissenter, reference, said, against, from, to, lengthMs }: Omit<Disagreement, 'pair' | 'lastsSince'>,
): string {
  return (
    `${dissenter} said ${said} while ${reference} said ${against}, for ${sayMs(lengthMs)}, ` +
    `${fromTo(from, to)} (${sinceFault(view, from)})`
  )
}

/** Every contradiction between two views, the longest first. A break longer than `limitMs` ends one. */
function disagreementsOf(view: ScenarioView, views: View[], limitMs: number): Disagreement[] {
  const steady = views.map(answerPeriodsOf)
  const faults = faultsOf(view).map(({ began }) => began)
  const found = views.flatMap((dissenter, index) =>
    views.flatMap((reference, other) => {
      if (index === other) return []
      const pair = {
        pair: [index, other].sort((a, b) => a - b).join(),
        dissenter: dissenter.surface,
        reference: reference.surface,
      }
      return contradictions(dissenter, steady[other] as AnswerPeriod[], limitMs, faults).map(one => ({
        ...pair,
        ...one,
      }))
    }),
  )
  return found.sort((a, b) => b.lengthMs - a.lengthMs)
}

function contradictions(
  dissenter: View,
  reference: AnswerPeriod[],
  limitMs: number,
  faults: number[],
): Contradiction[] {
  let index = 0
  /** `over`: when the contradiction ended */
  const chains: { said: string; period: AnswerPeriod; from: number; to: number; over: number; resumed: number }[] = []
  for (const { t, end, says } of dissenter.looks) {
    if (says === undefined) continue
    const chain = chains.at(-1)
    while (reference[index] && (reference[index] as AnswerPeriod).to < end) index += 1
    const period = reference[index]
    // The other view was not read again, so this sample does not end the contradiction.
    if (!period && chain?.period.isLast && says === chain.said) continue
    if (says === null || !period || period.from > t || period.says === says) {
      if (chain) chain.over = Math.min(chain.over, t)
      continue
    }
    const goesOn =
      chain?.period === period &&
      t - chain.to <= Math.max(limitMs, dissenter.limitMs) &&
      !faults.some(began => began > chain.over && began <= t)
    if (goesOn) Object.assign(chain, { to: t, over: Infinity, resumed: chain.over < Infinity ? end : chain.resumed })
    else chains.push({ said: says, period, from: end, to: t, over: Infinity, resumed: end })
  }
  return chains.map(({ said, period, from, to, over, resumed }, position) => ({
    said,
    against: period.says,
    from,
    to,
    lengthMs: to - from,
    lastsSince: position === chains.length - 1 && over === Infinity ? resumed : Infinity,
  }))
}

/** The periods in which a view gave the same answer. A different answer ends one, and so does a gap over `limitMs`. */
function answerPeriodsOf({ looks: samples, limitMs }: View): AnswerPeriod[] {
  const periods: AnswerPeriod[] = []
  let open: (AnswerPeriod & { asked: number }) | undefined
  for (const { t, end, says } of samples) {
    if (says === undefined) continue
    if (open && open.says === says && t - open.asked <= limitMs) Object.assign(open, { to: t, asked: end })
    else {
      open = says === null ? undefined : { says, from: end, to: t, asked: end }
      if (open) periods.push(open)
    }
  }
  if (open) open.isLast = true
  return periods
}

/** Missing evidence if a page does not load for longer than `limitMs` although its endpoint (`the VIP`) answers. */
export function missingPageLoads(
  gui: ProbeReading<unknown>[],
  answers: ProbeReading<{ ok: boolean }>[],
  { door: endpoint, watch: observation, limitMs }: { door: string; watch: TimeWindow; limitMs: number },
): Finding[] {
  const loads = gui
    .filter(({ value, t }) => value !== undefined && t > observation.from && t < observation.to)
    .map(({ t }) => t)
  return [...loads, observation.to].flatMap((moment, index) => {
    const previous = loads[index - 1] ?? observation.from
    if (moment - previous <= limitMs) return []
    const from = answers.findLast(({ t, value }) => t > previous && t < moment && value?.ok !== true)?.end ?? previous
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
