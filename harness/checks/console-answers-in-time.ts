// Whoever asks a console in the middle of the night gets an answer, also while another node is away.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../duration.ts'
import type { Reading } from './reading/evidence.ts'
import { sinceFault } from './reading/faults.ts'
import { conclude, finding, tooLate } from './reading/findings.ts'
import { boundOf, fromTo, listed, noBound } from './reading/say.ts'
import { joined, type Watch } from './reading/watch.ts'

export interface ConsoleFacts {
  statement: string
  /** Each console's looks, and when it need not have answered. */
  consoles(view: ScenarioView): { surface: string; readings: Reading<unknown>[]; excused: Watch[] }[]
}

export function consoleAnswersInTime({ statement, consoles }: ConsoleFacts): Check {
  return {
    name: 'console-answers-in-time',
    title: 'Console responds in time',
    statement,
    bounds: ['consoleMs'],
    applies: view =>
      boundOf(view, 'consoleMs') !== undefined && consoles(view).some(({ readings }) => readings.length > 0),
    judge(view) {
      const bound = boundOf(view, 'consoleMs')
      if (!bound) return unknown(noBound('consoleMs'))
      const asked = consoles(view).map(({ surface, readings, excused }) => ({
        surface,
        looks: readings.filter(({ t, end }) => !joined(excused).some(({ from, to }) => end >= from && t <= to)),
      }))
      const slow = asked.flatMap(({ surface, looks }) =>
        looks.filter(({ t, end }) => end - t > bound.limit).map(look => ({ surface, ...look })),
      )
      const silent = asked.filter(({ looks }) => looks.length === 0).map(({ surface }) => surface)
      return conclude({
        broken: slow.map(({ surface, t, end }) =>
          tooLate(
            { byMs: end - t - bound.limit, from: t, to: end },
            finding(
              `expected an answer of ${surface} within ${bound.said}; it took ${sayMs(end - t)}, ${fromTo(t, end)} (${sinceFault(view, t)})`,
              t,
            ),
          ),
        ),
        missing: silent.length > 0 ? [finding(`nobody asked ${listed(silent)}`)] : [],
        seen: () =>
          finding(
            `every answer came within ${sayMs(Math.max(...asked.flatMap(({ looks }) => looks.map(({ t, end }) => end - t))))}`,
          ),
      })
    },
  }
}
