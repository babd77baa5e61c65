// While a console shows the service as running, clients are answered.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, type ProbeReading } from '../analysis/evidence.ts'
import { sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation } from '../analysis/findings.ts'
import { limitOf, fromTo, missingLimit } from '../analysis/format.ts'
import { without, type TimeWindow } from '../analysis/windows.ts'
import { storedId } from '../../history/stored-ids.ts'
import { plannedOutage } from '../tolerances/outages.ts'
import { overlapsPlannedOutage, plannedOutagesOf } from '../tolerances/planned-outages.ts'

export interface RunningFacts {
  statement: string
  /** the service and its endpoint: `the management VM`, `the API` */
  what: string
  door: string
  /** For each console, whether it shows the service as running, and when it need not answer. */
  told(view: ScenarioView): { surface: string; readings: ProbeReading<boolean>[]; excused: TimeWindow[] }[]
  /** The clients' attempts. */
  answered(view: ScenarioView): { t: number; end: number; ok: boolean }[]
}

export function serviceResponds({ statement, what, door: endpoint, told: consolesOf, answered }: RunningFacts): Check {
  return {
    name: storedId('check', 'service-responds'),
    title: 'Running service responds',
    topic: 'failed reads',
    required: 'after-recovery',
    statement,
    bounds: ['startMs'],
    tolerances: [plannedOutage],
    applies: view => limitOf(view, 'startMs') !== undefined && evidenceOf(view).samples.has('console'),
    judge(view) {
      const limit = limitOf(view, 'startMs')
      if (!limit) return unknown(missingLimit('startMs'))
      const attempts = answered(view).toSorted((a, b) => a.t - b.t)
      const consoles = consolesOf(view)
      const falseClaims = consoles.flatMap(({ surface, readings, excused }) => {
        const [worst] = runningWithoutAnswer({ readings, excused }, attempts)
          .flatMap(period => without(period, plannedOutagesOf(view)))
          .sort((a, b) => b.to - b.from - (a.to - a.from))
        return worst ? [{ surface, ...worst, ms: worst.to - worst.from }] : []
      })
      const longest = Math.max(0, ...falseClaims.map(({ ms }) => ms))
      return conclude({
        tolerated: [
          attempts.some(({ t, end, ok }) => !ok && overlapsPlannedOutage(view, { from: t, to: end })) && plannedOutage,
        ],
        broken: falseClaims
          .filter(({ ms }) => ms > limit.limit)
          .map(({ surface: source, from, to, ms }) =>
            tooLate(
              { byMs: ms - limit.limit, from, to },
              violation(
                `${endpoint} to answer within ${limit.said} while ${what} is shown as running`,
                `${source} showed that for ${sayMs(ms)} without an answer, ` +
                  `${fromTo(from, to)} (${sinceFault(view, from)})`,
                from,
                to,
              ),
            ),
          ),
        missing: [
          ...(attempts.length === 0 ? [finding(`there are no samples of ${endpoint}`)] : []),
          ...(consoles.every(({ readings }) => readings.every(({ value }) => value === undefined))
            ? [finding(`no console showed whether ${what} runs`)]
            : []),
        ],
        seen: () =>
          finding(`${what} was shown as running without an answer from ${endpoint} for at most ${sayMs(longest)}`),
      })
    },
  }
}

/** The periods in which a console kept showing the service as running while every attempt failed. */
function runningWithoutAnswer(
  { readings, excused }: { readings: ProbeReading<boolean>[]; excused: TimeWindow[] },
  attempts: { t: number; end: number; ok: boolean }[],
): { from: number; to: number }[] {
  let since: number | undefined
  return readings.flatMap(({ t, end, value }) => {
    // A console's last answer still holds if it does not respond, unless its node is lost.
    if (value === undefined) {
      if (excused.some(({ from, to }) => end >= from && t <= to)) since = undefined
      return []
    }
    since = value ? (since ?? t) : undefined
    if (since === undefined) return []
    const from = Math.max(since, attempts.findLast(({ ok, end }) => ok && end <= t)?.end ?? since)
    return attempts.some(({ ok, t: sent, end }) => !ok && sent >= from && end <= t) ? [{ from, to: t }] : []
  })
}
