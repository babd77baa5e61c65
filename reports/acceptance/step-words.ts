// What a step expected and observed, laid out for paper: each quotation on its own line, and table cells set apart.
import type { StepResults } from '../test-plan/steps.ts'
import type { ReportWording } from './report.ts'

/** A manual step without `expected` would only repeat its title. */
export function expectedOf(step: StepResults, { translateReason }: ReportWording): string[] {
  return step.expected.filter(text => text !== step.title).map(text => withCells(translateReason(text), step))
}

export function observedOf(step: StepResults, { translateReason }: ReportWording): string[] {
  return step.observed
    .map(text => withCells(translateReason(text), step))
    .flatMap(text => (step.attested ? text.split('\n') : byQuotation(text)))
}

function withCells(text: string, { evidence }: StepResults): string {
  return evidence
    .flatMap(({ judgedRows = [] }) => judgedRows)
    .reduce((rest, cells) => rest.replaceAll(`"${cells.join(' ')}"`, () => `"${cells.join(' | ')}"`), text)
}

/** Only breaks lines, so that no wording can make it lose anything. */
function byQuotation(text: string): string[] {
  return text.split(/(?<=[")];) /).flatMap(part => (part.includes('", "') ? part.split(/(?<=^[^"]*|",) (?=")/) : part))
}
