// The steps of a case on the pages to sign.
import { expect, test } from 'vitest'
import { linesIn, type Block } from '../../../reports/acceptance/blocks.ts'
import { caseSteps } from '../../../reports/acceptance/case-steps.ts'
import { caseRecord } from '../../../reports/acceptance/cases.ts'
import { wordsOf } from '../../../reports/acceptance/report.ts'
import { observedOf } from '../../../reports/acceptance/step-words.ts'
import { Translator } from '../../../reports/language/translator.ts'
import type { CaseResults } from '../../../reports/test-plan/results.ts'
import { withoutAttempt } from '../../../reports/test-plan/steps.ts'
import { glossary } from '../literal.ts'
import { judgedLine, recordPlanRun, resultsIn, type LiteralCase } from '../test-plan/literal.ts'

const words = wordsOf(new Translator('en', glossary))

/** A case that names a scenario with these steps. */
function naming(steps: LiteralCase['steps']): CaseResults {
  const [one] = resultsIn([recordPlanRun([{ id: '1', steps }])]).cases
  for (const stage of one.attempts[0].scenario.stages) stage.steps = stage.steps.filter(({ planStep }) => !planStep)
  return { ...one, steps: [] }
}

/** Without numbers, times and boxes. */
function rowsOf(blocks: Block[]): string[] {
  return blocks
    .flatMap(block => (block.kind === 'table' ? block.rows : []))
    .map(row =>
      linesIn(row.flat())
        .flatMap(({ text }) => (/^[\d:]*$/.test(text) ? [] : text.trim()))
        .join(' / '),
    )
}

test('a case that names a scenario shows its faults, assertions and evidence', () => {
  expect(rowsOf(caseSteps(naming(['fault', 'pass', 'not checked', 'fail']), words))).toEqual([
    'Fault: power off a / Confirmed: power off a / Outage: 4.31 s / Expected: An outage of at most 30 s / Passed',
    'End of the fault: power off a / Healed: power off a / Passed',
    `status on b / ${judgedLine} / Passed`,
    `status on b / 40  ${judgedLine}`,
    'status on b / the page is unreadable / Not run',
    'status on b / b is a standby / Expected: replication master / Failed',
    `status on b / 40  ${judgedLine}`,
  ])
})

test('a fault that was not proven to be healed is no pass', () => {
  const one = naming(['fault'])
  delete one.attempts[0].scenario.faults[0].phases['proven-healed']
  expect(rowsOf(caseSteps(one, words))[1]).toBe('End of the fault: power off a / Not confirmed / Inconclusive')
})

test('in a long scenario, only passed assertions share a row', () => {
  const passes = Array.from({ length: 25 }, () => 'pass' as const)
  expect(rowsOf(caseSteps(naming([...passes, 'unknown', ...passes]), words)).slice(2)).toEqual([
    expect.stringMatching(/^Steps 6 to 98 \/ All as expected/),
    'status on b / b does not answer / Inconclusive',
    expect.stringMatching(/^Steps 106 to 202 \/ All as expected/),
  ])
})

test('a manual case has its preconditions line by line, and names the person once', () => {
  const run = recordPlanRun([{ id: '1', preconditions: 'Both are on\nNo alarm', steps: ['attested'] }])
  const blocks = caseRecord(resultsIn([run]).cases[0], words)
  expect(JSON.stringify(blocks)).toContain('["Preconditions",["Both are on","No alarm"]]')
  expect(rowsOf(blocks)).toEqual([
    'Action 1 / b is the master / Both green / Attested by A. Rossi, not measured / Passed',
  ])
})

test('each quoted line has its own line, with its cells apart', () => {
  const step = {
    ...withoutAttempt({ number: 1, title: '' }, 'pass'),
    observed: ['a showed "Peer 1 Up", "Normal"; b showed "Down"'],
    evidence: [{ title: '', path: '', contentType: 'image/png', judgedRows: [['Peer 1', 'Up']] }],
  }
  expect(observedOf(step, words)).toEqual(['a showed', '"Peer 1 | Up",', '"Normal";', 'b showed "Down"'])
})
