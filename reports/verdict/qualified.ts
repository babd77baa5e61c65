// The words for a result that is neither a plain pass nor a plain failure: an expected one, or a flaky one.
import type { Ending, ExpectedFailure } from '../../harness/history/history.ts'
import { oneLine } from '../redact.ts'
import { sayCheck } from './check-titles.ts'
import { expectedThat, type ExpectedResult, type Scope } from './scope.ts'
import type { ScenarioEnd } from '../run-file.ts'
import type { CaseResults } from '../test-plan/results.ts'

/** `Passed with expected failures`, or else just the word. */
export function qualified(word: string, { verdict, scope }: { verdict: Ending; scope: Scope }): string {
  return verdict === 'pass' && expectedThat('failed', scope).length > 0 ? `${word} with expected failures` : word
}

/** `Failed (expected, flaky)`: the result of a scenario or case. */
export function withLabels(word: string, { countsAs, flaky }: Pick<ScenarioEnd, 'countsAs' | 'flaky'>): string {
  const labels = [countsAs === 'pass' && 'expected', flaky && 'flaky'].filter(Boolean)
  return labels.length > 0 ? `${word} (${labels.join(', ')})` : word
}

/** Other cases of a chain may be listed too, but they have not failed. */
export function labelsOf({ result, decisive, flaky }: CaseResults): Pick<ScenarioEnd, 'countsAs' | 'flaky'> {
  return result === 'fail' ? { countsAs: decisive?.countsAs, flaky } : {}
}

const expectedWords: Record<ExpectedResult['result'], string> = {
  failed: 'expected failure',
  passed: 'expected to fail, but passed',
  undecided: 'expected to fail, but has no result',
}

/** `expected failure: any/primary-frozen, No data loss (no-data-loss): OPS-12` */
export function expectedLines({ expectedFailures = [] }: Scope): string[] {
  return expectedFailures.map(one =>
    oneLine(`${expectedWords[one.result]}: ${sayPlace(one)}, ${sayCheck(one)}: ${one.reason}`),
  )
}

export function sayPlace({ scenario, case: id, step }: ExpectedFailure): string {
  return id === undefined ? scenario : `case ${id}${step === undefined ? '' : ` step ${step}`}`
}
