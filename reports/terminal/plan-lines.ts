// The console's lines about a test plan, which name each case and step by the plan's id and number.
import { cutAtWord } from '../../harness/text/gist.ts'
import type { NumberedStep } from '../plan-progress.ts'
import { oneLine } from '../redact.ts'
import type { CaseResults, PlanResults } from '../test-plan/results.ts'
import { caseName, resultTones, resultWords, sayAttested } from '../test-plan/words.ts'
import { mostCharacters } from './reason-lines.ts'
import type { Paint } from './screen.ts'
import { labelsOf, withLabels } from '../verdict/qualified.ts'

const signs = { pass: '✓', fail: '✗', unknown: '?', none: '–', done: '·', running: '…' }
const colours = { pass: 'green', fail: 'red', unknown: 'yellow', done: 'dim', running: 'dim' } as const

/** `5.10 step 2: Stop the primary` */
export function stepName(step: NumberedStep): string {
  return oneLine(`${step.case} step ${step.number}: ${step.title}`)
}

export function stepLine(step: NumberedStep, paint: Paint): string {
  const { state, observed, attestedBy: by } = step
  const more = `${observed ? `: ${observed}` : ''}${by === undefined ? '' : `. ${sayAttested({ by })}`}`
  return `${paint(colours[state], signs[state])} ${stepName(step)}${short(more)}`
}

/** Every case in the plan's order. */
export function caseLines({ cases }: Pick<PlanResults, 'cases'>): string[] {
  return cases.flatMap(one => {
    const { result, attested, reasons } = one
    const tone = resultTones[result]
    const line = short(`${signs[tone]} ${withLabels(caseName(one), labelsOf(one))}${attested ? ' (attested)' : ''}`)
    if (tone === 'none')
      return `${line}: ${short([resultWords[result].toLowerCase(), ...reasons.map(why => why.charAt(0).toUpperCase() + why.slice(1))].join('. '))}`
    return [line, ...[...findingOf(one), ...replacedFailures(one)].map(text => `    ${text}`)]
  })
}

/** One cause trips many checks, and the report has them all. */
const mostReasons = 2

function findingOf({ result: ofCase, reasons, steps }: CaseResults): string[] {
  const { expected = [], observed = [] } =
    steps.find(({ result }) => result === 'fail' || (result === 'inconclusive' && ofCase !== 'fail')) ?? {}
  const compared = Object.entries({ expected, observed }).flatMap(([name, texts]) =>
    texts.length > 0 ? `  ${name}: ${short(texts.join('; '))}` : [],
  )
  return reasons
    .slice(0, mostReasons)
    .map(short)
    .toSpliced(1, 0, ...compared)
}

function replacedFailures({ attempts }: CaseResults): string[] {
  return attempts.flatMap(({ result, reasons: [why = ''], replaced }) =>
    result === 'fail' && replaced?.reason ? [short(`failed earlier: ${why}`), `  ${short(replaced.reason)}`] : [],
  )
}

function short(text: string): string {
  return cutAtWord(oneLine(text), mostCharacters)
}
