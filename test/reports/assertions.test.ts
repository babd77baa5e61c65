// A check with many assertions shows how many passed, or which failed first, and collapses the others.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../harness/check.ts'
import { stepsVerdict } from '../../harness/checks/analysis/steps.ts'
import type { HistoryEvent, Outcome } from '../../harness/history/history.ts'
import { sayOthers } from '../../reports/assertions.ts'
import { Exhibits } from '../../reports/evidence.ts'
import { htmlReport } from '../../reports/html/report.ts'
import { begin, ended, report, temporaryFolder, verdict } from './literal.ts'

const check = 'alarms-as-documented'

/** The check supplies the verdict and its times. The text is replaced, because the report must not depend on it. */
function reported(...outcomes: Outcome[]): { history: HistoryEvent[]; html: string; shown: ReturnType<typeof report> } {
  const asserted = outcomes.map((outcome, index): HistoryEvent => {
    const title = `expc0${index + 1} has the alarm`
    return {
      t: 10 + index,
      type: 'step',
      step: `ssm/power-loss#${index + 1}`,
      phase: 'end',
      title,
      check,
      expected: '20004',
      within: '65000ms',
      outcome,
      ...(outcome === 'pass'
        ? { observed: '20004 (after 3 ms)' }
        : { observed: `not within 65000ms: ${title}\n  3 ms – 65 s: none`, seenLast: 'none' }),
    }
  })
  const events = [...begin, ...asserted, ended]
  const judged = scenariosOf(events).flatMap(view => stepsVerdict(view, check) ?? [])[0]
  const history = [...events, verdict(check, judged?.verdict ?? 'unknown', 'in any words', { at: judged?.at ?? [] })]
  const shown = report(history, judged?.verdict === 'fail' ? 'fail' : 'pass')
  return { history, shown, html: htmlReport(shown, new Exhibits(temporaryFolder())) }
}

test('assertions that all passed are counted', () => {
  const { shown, html } = reported('pass', 'pass', 'pass')
  expect(shown.scenarios[0]?.checks[0]?.assertions).toMatchObject({ summary: '3 assertions passed', first: undefined })
  expect(html).toContain('<details><summary>3 assertions passed</summary><ul><li class="pass">')
  expect(html).toContain('<a href="#s1-2">expc02 has the alarm</a></li>')
})

test('the first failure is shown in one line, and the others are counted', () => {
  const { shown, html } = reported('pass', 'fail', 'fail', 'pass')
  const { assertions } = shown.scenarios[0]?.checks[0] ?? {}
  const said = 'expc02 has the alarm: expected 20004; timed out after 65 s, last observed: none'
  expect(assertions?.summary).toBe(said)
  expect(assertions && sayOthers(assertions)).toBe('1 more failed, 2 passed')
  expect(shown.reasons).toEqual([
    { check, title: 'Alarms as documented', verdict: 'fail', why: `${said}\n1 more failed, 2 passed` },
  ])
  expect(html).toContain('<a href="#s1-2">expc02 has the alarm</a>: expected 20004; timed out after 65 s')
})

test('a verdict from the analysis of the check itself is shown unchanged', () => {
  const history = [...begin, ended, verdict('one-active-at-a-time', 'pass', 'never two')]
  expect(report(history, 'pass').scenarios[0]?.checks[0]).toMatchObject({ told: 'never two', assertions: undefined })
})
