// A node's console answers within the limit, even while another node is down.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { ProbeReading } from '../analysis/evidence.ts'
import { sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation } from '../analysis/findings.ts'
import { limitOf, fromTo, listed, missingLimit } from '../analysis/format.ts'
import { mergeWindows, type TimeWindow } from '../analysis/windows.ts'

export interface ConsoleFacts {
  statement: string
  /** Each console's samples, and the periods in which it need not answer. */
  consoles(view: ScenarioView): { surface: string; readings: ProbeReading<unknown>[]; excused: TimeWindow[] }[]
}

export function consoleAnswersInTime({ statement, consoles }: ConsoleFacts): Check {
  return {
    name: 'console-answers-in-time',
    title: 'Console responds in time',
    topic: 'responsiveness of nodes',
    required: 'after-recovery',
    statement,
    bounds: ['consoleMs'],
    applies: view =>
      limitOf(view, 'consoleMs') !== undefined && consoles(view).some(({ readings }) => readings.length > 0),
    judge(view) {
      const limit = limitOf(view, 'consoleMs')
      if (!limit) return unknown(missingLimit('consoleMs'))
      const sampled = consoles(view).map(({ surface, readings, excused }) => ({
        surface,
        samples: readings.filter(({ t, end }) => !mergeWindows(excused).some(({ from, to }) => end >= from && t <= to)),
      }))
      const slow = sampled.flatMap(({ surface, samples }) =>
        samples.filter(({ t, end }) => end - t > limit.limit).map(sample => ({ surface, ...sample })),
      )
      const unsampled = sampled.filter(({ samples }) => samples.length === 0).map(({ surface }) => surface)
      return conclude({
        broken: slow.map(({ surface: source, t, end }) =>
          tooLate(
            { byMs: end - t - limit.limit, from: t, to: end },
            violation(
              `an answer within ${limit.said}`,
              `${source} took ${sayMs(end - t)}, ${fromTo(t, end)} (${sinceFault(view, t)})`,
              t,
            ),
          ),
        ),
        missing: unsampled.length > 0 ? [finding(`there are no samples of ${listed(unsampled)}`)] : [],
        seen: () => {
          const timesMs = sampled.flatMap(({ samples }) => samples.map(({ t, end }) => end - t))
          return finding(`every answer came within ${sayMs(Math.max(...timesMs))}`)
        },
      })
    },
  }
}
