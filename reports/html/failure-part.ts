// Renders a scenario's failed checks above its timeline, each with a link to its moment and with its proof.
import type { Reason, ScenarioReport } from '../model.ts'
import type { FailureMoment, Proof } from './failures.ts'
import { byCause } from '../verdict/topics.ts'
import { knownAs, knownLabel, type KnownFailure } from './known-failures.ts'
import { html, Markup } from './markup.ts'
import { sayMoment, word } from './words.ts'
import { saySeconds } from '../../harness/time/duration.ts'

/** A link to a failed check, which also zooms the timeline to it. Nothing if the check cites no time. */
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

/** A cause comes before its effects, and only the first is open. Hints on lost writes are shown whichever is open. */
export function failurePart({ id, reasons }: ScenarioReport, context: Context): Markup | false {
  const momentOf = ({ check }: Reason): FailureMoment | undefined => context.failures.find(one => one.check === check)
  const failed = reasons.filter(({ verdict }) => verdict === 'fail').sort(byCause)
  const parts = failed.map((reason, index) => {
    const { check = '', title, why } = reason
    const moment = momentOf(reason)
    const attributes = [
      moment && html` data-failure="${context.failures.indexOf(moment)}"`,
      index === 0 && new Markup(' open'),
    ]
    return html`<details id="${failureAnchor(context.number, check)}"${attributes}>
<summary>${word('fail', 'Failed:')} <b>${title}</b> <code>${check}</code>
${moment && html`<span class="at">at ${sayMoment(moment.t)}</span>`}${knownLabel(knownAs(context.known, id, check))}
</summary><p>${why}</p>${moment && proofTable(moment.proof, context.anchors)}</details>`
  })
  const loss = context.failures.find(({ leads }) => leads.length > 0)
  return parts.length > 0 && html`<div class="failures fail">${parts}${loss && leadList(loss)}</div>`
}

/** A time that moves the timeline's cursor, and the logs with it. */
export function timeButton(t: number): Markup {
  return html`<button type="button" data-at="${t}">${saySeconds(t, 3)}</button>`
}

function failureAnchor(number: number, check: string): string {
  return `s${number}-${check}`
}

/** The page's script replaces each keyword with its line, if it can load the logs. */
function leadList({ check, leads }: FailureMoment): Markup {
  const items = leads.map(({ t, node, keyword }) => html`<li>${timeButton(t)} ${node}: <code>${keyword}</code></li>`)
  return html`<div class="leads" data-check="${check}">
Log lines after the loss that mention discarded or recovered data:<ul>${items}</ul></div>`
}

function proofTable(proof: Proof[], anchors: Map<string, string>): Markup | false {
  const rows = proof.map(({ t, source, observed, step }) => {
    const linked = step === undefined ? source : html`<a href="#${anchors.get(step) ?? ''}">${source}</a>`
    return html`<tr><td class="number">${timeButton(t)}</td><td>${linked}</td><td>${observed}</td></tr>`
  })
  return (
    proof.length > 0 &&
    html`<details class="proof"><summary>Proof from the history</summary><div class="scroll"><table class="stack">
<thead><tr><th class="number">At</th><th>Source</th><th>Observed</th></tr></thead>
<tbody>${rows}</tbody></table></div></details>`
  )
}
