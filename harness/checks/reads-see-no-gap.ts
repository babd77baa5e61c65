// Losing a node that serves nobody, or not alone, is nothing that a client notices: no attempt fails for longer than the
// bound, and pages come.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../duration.ts'
import { readingsOf, type Reading } from './reading/evidence.ts'
import {
  anybodyAsked,
  pingsMissing,
  sayOutageOf,
  takesDoorAway,
  unasked,
  type Doors,
  type Surface,
} from './reading/availability.ts'
import { faultsOf } from './reading/faults.ts'
import { conclude, finding, tooLate } from './reading/findings.ts'
import { gapLimitOf } from './reading/no-outage.ts'
import { outageTolerances } from './reading/outage-tolerances.ts'
import { lateUnlessRefused } from './reading/refusals.ts'
import { boundOf, fromTo, noBound } from './reading/say.ts'
import { watchOf } from './reading/watch.ts'

/** A page that is asked for again and again, at the doors. */
export interface PageFacts {
  probe: string
  /** as people know it: `High Availability Status` */
  called: string
  read(value: unknown): object | undefined
}

/** What a page's probe says when the product, and not the browser, failed to show it. */
const noPage = /^(timeout|refused|unreachable|reset|http .*)$/

/**
 * `door` is the doors' name in its statement: `the VIP`. A door that belongs to a node need not go on without that node:
 * of those, the others are judged.
 */
export function readsSeeNoGap({ door, doors, page }: { door: string; doors: Doors; page?: PageFacts }): Check {
  return {
    name: 'reads-see-no-gap',
    title: 'No read outage',
    statement: `Connections and pages at ${door} go on through the fault: no attempt fails for longer than the bound, and no page fails to come.`,
    bounds: ['readGapMs'],
    tolerances: outageTolerances,
    applies: view => boundOf(view, 'readGapMs') !== undefined && anybodyAsked(view, doors),
    judge(view) {
      const bound = gapLimitOf(view, 'readGapMs')
      if (!bound) return unknown(noBound('readGapMs'))
      const faults = faultsOf(view)
      const gone = (node: string | undefined): boolean =>
        faults.some(fault => fault.node === node && takesDoorAway(fault))
      const surfaces = doors.surfacesOf(view).filter(surface => !gone(surface.door.node))
      const silences = doors.silencesOf(view).filter(({ surface }) => surfaces.includes(surface))
      const pages = page ? readingsOf(view, { probe: page.probe }, page.read) : { readings: [], odd: [] }
      return conclude({
        tolerated: doors.toleratedIn(view),
        broken: [
          ...pagesMissed(view, surfaces, pages.readings, bound.limit).map(({ t, end, error }) => {
            const missed = finding(
              `expected pages to come; ${page?.called} did not (${error}), ${fromTo(t, end)}, though ${door} answered all the time`,
              t,
              end,
            )
            return error === 'timeout' ? tooLate({ byMs: end - t - bound.limit, from: t, to: end }, missed) : missed
          }),
          ...silences
            .filter(({ failed, ms }) => failed && ms > bound.limit)
            .map(silence =>
              lateUnlessRefused(
                silence,
                silence.ms - bound.limit,
                finding(
                  `expected no failed attempt for longer than ${bound.said}; ${silence.surface.name} got no answer for ${sayMs(silence.ms)} ± ${sayMs(silence.errorMs)}, ${fromTo(silence.failed?.first ?? silence.after, silence.before)}, ${sayOutageOf(faults, silence)}`,
                  silence.failed?.first ?? silence.after,
                  silence.before,
                ),
              ),
            ),
        ],
        missing: [
          ...(faults.length === 0 ? [finding('no fault was injected, so there was nothing to go on through')] : []),
          ...unasked(view, doors, () => 'nobody looked for a gap'),
          ...(surfaces.length === 0 && doors.surfacesOf(view).length > 0
            ? [finding('every door went with its node, so none could go on')]
            : []),
          ...(page && pages.readings.length === 0
            ? [finding(`there are no ${page.probe} samples, so nobody looked at a page`)]
            : []),
          ...[pages, ...surfaces].flatMap(({ odd }) => odd),
          ...pingsMissing(view, doors),
          ...silences
            .filter(({ ms, mostMs }) => ms <= bound.limit && mostMs > bound.limit)
            .map(silence =>
              finding(
                `${silence.surface.name} ${silence.failed ? 'got few answers' : 'did not ask'} ${fromTo(silence.after, silence.before)} (${sayMs(silence.mostMs)}), so a gap longer than ${bound.said} could hide there`,
                silence.after,
                silence.before,
              ),
            ),
        ],
        seen: () => {
          const attempts = surfaces.reduce((sum, { readings }) => sum + readings.length, 0)
          const worst = silences.toSorted((a, b) => b.ms - a.ms)[0]
          return finding(
            worst
              ? `the longest gap was ${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)}, by ${worst.surface.name}; allowed are ${bound.said}`
              : `all ${attempts} attempts by ${surfaces.map(({ name }) => name).join(', ')} were answered; allowed are ${bound.said}`,
          )
        },
      })
    },
  }
}

/**
 * Pages that did not come, or not within the limit, while every request before, meanwhile and after was answered: they
 * hung on something else than the connection.
 */
function pagesMissed(
  view: ScenarioView,
  surfaces: Surface[],
  pages: Reading<unknown>[],
  limitMs: number,
): Reading<unknown>[] {
  const { from, to } = watchOf(view)
  return pages.filter(({ t, end, error, node }) => {
    const answers = surfaces
      .filter(({ kind, door }) => kind === 'http' && door.node === node)
      .flatMap(({ readings }) => readings)
    const around = [
      answers.findLast(answer => answer.end <= t),
      ...answers.filter(answer => answer.end > t && answer.t < end),
      answers.find(answer => answer.t >= end),
    ]
    return (
      t > from &&
      end < to &&
      noPage.test(error ?? '') &&
      (error !== 'timeout' || end - t > limitMs) &&
      around.every(answer => answer?.value?.ok === true)
    )
  })
}
