// Renders a scenario's failed checks above its timeline, each with a link to its moment and with its proof.
import type { Reason, ScenarioReport } from '../model.ts'
import type { FailureMoment, Proof } from './failures.ts'
import { knownAs, knownLabel, type KnownFailure } from './known-failures.ts'
import { html, Markup } from './markup.ts'
import { icon, sayMoment } from './words.ts'

export function failureAnchor(number: number, check: string): string {
  return `s${number}-${check}`
}

/** A link to a failed check, which also zooms the timeline to it. Nothing if the check did not fail. */
export function failureLink(number: number, check: string, failures: FailureMoment[]): Markup | false {
  const moment = failures.find(failure => failure.check === check)
  return (
    moment !== undefined &&
    html` <a class="moment" href="#${failureAnchor(number, check)}">Show at ${sayMoment(moment.t)}</a>`
  )
}

interface Context {
  number: number
  failures: FailureMoment[]
  known: KnownFailure[]
  /** by step id */
  anchors: Map<string, string>
}

/** In order of time, and only the first is open. */
export function failurePart({ id, reasons }: ScenarioReport, context: Context): Markup | false {
  const momentOf = ({ check }: Reason): FailureMoment | undefined => context.failures.find(one => one.check === check)
  const timeOf = (reason: Reason): number => momentOf(reason)?.t ?? Number.MAX_VALUE
  const failed = reasons.filter(({ verdict }) => verdict === 'fail').sort((a, b) => timeOf(a) - timeOf(b))
  return (
    failed.length > 0 &&
    html`<div class="failures fail">${failed.map((reason, index) => {
      const { check = '', title, why } = reason
      const moment = momentOf(reason)
      return html`<details id="${failureAnchor(context.number, check)}"${moment && html` data-failure="${context.failures.indexOf(moment)}"`}${new Markup(index === 0 ? ' open' : '')}>
<summary>${icon('fail')} <b>${title}</b> <code>${check}</code>${moment && html` <span class="at">at ${sayMoment(moment.t)}</span>`}${knownLabel(knownAs(context.known, id, check))}</summary>
<p>${why}</p>${moment && proofTable(moment.proof, context.anchors)}</details>`
    })}</div>`
  )
}

function proofTable(proof: Proof[], anchors: Map<string, string>): Markup | false {
  return (
    proof.length > 0 &&
    html`<details class="proof"><summary>Proof from the history</summary><div class="scroll"><table class="stack">
<thead><tr><th class="number">At</th><th>Source</th><th>Observed</th></tr></thead><tbody>
${proof.map(
  ({ t, source, observed, step }) =>
    html`<tr><td class="number"><button type="button" data-at="${t}">${(t / 1000).toFixed(3)} s</button></td><td>${step === undefined ? source : html`<a href="#${anchors.get(step) ?? ''}">${source}</a>`}</td><td>${observed}</td></tr>`,
)}</tbody></table></div></details>`
  )
}
