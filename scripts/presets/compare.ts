// Compares what Haywire reports with the truth of a case, and with its independent client.
import { displayId } from '../../harness/history/stored-ids.ts'
import type { ScenarioEnd } from '../../reports/run-file.ts'
import type { TrueRun } from './cases.ts'
import type { Figure, Loss } from './figures.ts'

export interface Comparison {
  subject: string
  result: 'passed' | 'failed' | 'skipped'
  haywire: string
  expected: string
}

export function compareVerdict(
  { verdict: ending, failures = [] }: Pick<ScenarioEnd, 'verdict' | 'failures'>,
  truth: Pick<TrueRun, 'verdict' | 'failing' | 'mayFail'>,
): Comparison {
  const verdict = ending === 'pass' || ending === 'fail' ? `${ending}ed` : ending
  const failed = idsOf(failures.filter(({ verdict }) => verdict === 'fail').map(({ check }) => check))
  const required = idsOf(truth.failing)
  const checksAgree = failed.isSupersetOf(required) && failed.difference(required).isSubsetOf(idsOf(truth.mayFail))
  return {
    subject: 'verdict',
    result: checksAgree && verdict === (failed.size > 0 ? 'failed' : truth.verdict) ? 'passed' : 'failed',
    haywire: [verdict, ...failed].join(' '),
    expected: [truth.verdict, ...required, ...truth.mayFail.map(id => `[${id}]`)].join(' '),
  }
}

export function compareOutage(haywire: Figure | undefined, client: Figure): Comparison {
  return compareFigures('outage', haywire, client, sayFigure)
}

export function compareLoss(haywire: Loss | undefined, client: Loss): Comparison {
  const say = (loss: Loss): string => (loss.records === 0 ? 'none' : `${loss.records} in ${sayFigure(loss)}`)
  return compareFigures('lost records', haywire, client, say)
}

function idsOf(checks: string[]): Set<string> {
  return new Set(checks.map(check => displayId('check', check)).sort())
}

/** Two figures agree if one true value can explain both. */
function compareFigures<T extends Figure>(
  subject: string,
  haywire: T | undefined,
  client: T,
  say: (figure: T) => string,
): Comparison {
  const agree = haywire && Math.abs(haywire.ms - client.ms) <= haywire.errorMs + client.errorMs
  return {
    subject,
    result: agree ? 'passed' : 'failed',
    haywire: haywire ? say(haywire) : 'not measured',
    expected: say(client),
  }
}

function sayFigure({ ms, errorMs }: Figure): string {
  return `${(ms / 1000).toFixed(2)} ± ${(errorMs / 1000).toFixed(2)} s`
}
