// Clients do not notice the loss of a standby or of a redundant node: no gap exceeds the limit, and every page loads.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { readingsOf, type ProbeReading } from '../analysis/evidence.ts'
import {
  hasEndpointSamples,
  pingsMissing,
  takesEndpointAway,
  unsampledProbes,
  type EndpointAnalysis,
  type EndpointProbe,
} from '../analysis/availability.ts'
import { readInterruptions } from '../analysis/client-interruptions.ts'
import { faultsOf } from '../analysis/faults.ts'
import { conclude, finding, gap, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { gapLimitOf } from '../analysis/no-outage.ts'
import { overLimit } from '../analysis/over-limit.ts'
import { refusalIn } from '../analysis/refusals.ts'
import { lostBackend } from '../tolerances/lost-backend.ts'
import { outageTolerances } from '../tolerances/outages.ts'
import { limitOf, fromTo, missingLimit } from '../analysis/format.ts'
import { observationWindowOf } from '../analysis/windows.ts'
import { primaryStays } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/** A page that a probe loads repeatedly through the endpoints. */
export interface PageFacts {
  probe: string
  /** its name in reasons: `High Availability Status` */
  called: string
  read(value: unknown): object | undefined
}

/** What a page's probe says when the product, and not the browser, failed to show it. */
const noPage = /^(timeout|refused|unreachable|reset|http .*)$/

/** `door` names the endpoints in the statement: `the VIP`. The endpoint of a faulted node is not judged. */
export function noReadOutage({
  door: endpoint,
  doors: endpoints,
  page,
}: {
  door: string
  doors: EndpointAnalysis
  page?: PageFacts
}): Check {
  return {
    name: storedId('check', 'no-read-outage'),
    title: 'No read outage',
    topic: 'failed reads',
    judges: primaryStays,
    statement:
      `Connections and pages at ${endpoint} keep working during the fault: no gap exceeds the limit, ` +
      'and every page loads.',
    bounds: ['readGapMs'],
    tolerances: [lostBackend, ...outageTolerances],
    applies: view => limitOf(view, 'readGapMs') !== undefined && hasEndpointSamples(view, endpoints),
    judge(view) {
      const limit = gapLimitOf(view, 'readGapMs')
      if (!limit) return unknown(missingLimit('readGapMs'))
      const faults = faultsOf(view)
      const gone = (node: string | undefined): boolean =>
        faults.some(fault => fault.node === node && takesEndpointAway(fault))
      const probes = endpoints.surfacesOf(view).filter(probe => !gone(probe.door.node))
      const all = readInterruptions(view, endpoints)
      const isMisrouted = all.some(one => one.isMisrouted)
      const gaps = all
        .filter(one => one.extent !== 'partial' && !one.isMisrouted && !gone(one.stream.node))
        // No interruption is expected here, so the best estimate decides, and even a slow refusal is a wrong result.
        .map(one => ({ ...one, shortestMs: one.ms, isRefused: Boolean(one.measured && refusalIn(one.measured)) }))
      const rule = { limit, expected: `no gap longer than ${limit.said}`, forbidsRefusals: true }
      const { broken, missing } = overLimit(view, gaps, () => rule)
      const pages = page ? readingsOf(view, { probe: page.probe }, page.read) : { readings: [], odd: [] }
      const missedPage = ({ t, end, error }: ProbeReading<unknown>): Finding => {
        const observed = `${page?.called} failed ${fromTo(t, end)}, although ${endpoint} kept answering: ${error}`
        const missed = violation('every page to load', observed, t, end)
        return error === 'timeout' ? tooLate({ byMs: end - t - limit.limit, from: t, to: end }, missed) : missed
      }
      return conclude({
        tolerated: [...endpoints.toleratedIn(view), isMisrouted && lostBackend],
        broken: [...pagesMissed(view, probes, pages.readings, limit.limit).map(missedPage), ...broken],
        missing: [
          ...(faults.length === 0 ? [finding('no fault was injected')] : []),
          ...unsampledProbes(view, endpoints, () => 'a gap may have been missed'),
          ...(probes.length === 0 && endpoints.surfacesOf(view).length > 0
            ? [gap('endpoint', 'every endpoint belongs to a faulted node, so none could be checked')]
            : []),
          ...(page && pages.readings.length === 0
            ? [finding(`there are no ${page.probe} samples, so no page was checked`)]
            : []),
          ...[pages, ...probes].flatMap(({ odd }) => odd),
          ...pingsMissing(view, endpoints),
          ...missing,
        ],
        seen: () => {
          if (isMisrouted)
            return finding(`a share of the requests went to the lost node; no other gap exceeded ${limit.said}`)
          const attempts = probes.reduce((sum, { readings }) => sum + readings.length, 0)
          const worst = gaps.toSorted((a, b) => b.ms - a.ms)[0]?.measured
          return finding(
            worst
              ? `the longest gap was ${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)}, seen by ${worst.surface.name}; ` +
                  `limit ${limit.said}`
              : `all ${attempts} attempts by ${probes.map(({ name }) => name).join(', ')} were answered; ` +
                  `limit ${limit.said}`,
          )
        },
      })
    },
  }
}

/**
 * Pages that failed or timed out although every HTTP request around them was answered, so the connection was not the
 * cause.
 */
function pagesMissed(
  view: ScenarioView,
  probes: EndpointProbe[],
  pages: ProbeReading<unknown>[],
  limitMs: number,
): ProbeReading<unknown>[] {
  const { from, to } = observationWindowOf(view)
  return pages.filter(({ t, end, error, node }) => {
    const answers = probes
      .filter(({ kind, door: endpoint }) => kind === 'http' && endpoint.node === node)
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
