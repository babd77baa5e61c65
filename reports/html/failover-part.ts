// Renders the phases of a failover, next to those of a passing run if there is one.
import { precise } from '../say.ts'
import { phaseNames, type Failover, type Phase } from './failovers.ts'
import { html, type Markup } from './markup.ts'
import type { PackedScenario } from './pack.ts'
import { sayMoment } from './words.ts'

/** `fault` is the fault's index in its scenario. */
export function failoverPart(fault: number, { failovers, baseline }: PackedScenario): Markup | false {
  const [own, usual] = [failovers, baseline?.failovers].map(all => all?.find(failover => failover.fault === fault))
  if (!own)
    return (
      usual !== undefined &&
      html`<p class="failover"><mark>No failover. In the passing run, this fault caused one of ${precise(lengthOf(usual.phases))}.</mark></p>`
    )
  const compared = (ms: number, phases: Phase[] | undefined): Markup | false =>
    baseline !== undefined && html`<td class="nowrap" data-label="Passing run">${comparison(ms, phases)}</td>`
  const totalMs = lengthOf(own.phases)
  return html`<div class="failover">${phaseBar(own)}<div class="scroll"><table class="stack">
<thead><tr><th>Failover to ${own.node}</th><th class="number">Took</th>${baseline && html`<th>Passing run</th>`}<th>Ended when</th></tr></thead><tbody>
${own.phases.map(
  ({ kind, from, to, until }) =>
    html`<tr><td class="nowrap"><span class="swatch ${kind}"></span>${phaseNames[kind]}</td><td class="number" data-label="Took">${precise(to - from)}</td>${compared(to - from, usual && sameAs(kind, usual))}
<td><button type="button" data-at="${to}">${sayMoment(to)}</button> ${until}</td></tr>`,
)}
${own.phases.length > 1 && html`<tr><td><b>Total</b></td><td class="number" data-label="Took"><b>${precise(totalMs)}</b></td>${compared(totalMs, usual?.phases)}<td></td></tr>`}</tbody></table></div>
${baseline && !usual && html`<p><mark>In the passing run, this fault caused no failover.</mark></p>`}</div>`
}

function lengthOf(phases: Phase[]): number {
  return phases.reduce((sum, { from, to }) => sum + to - from, 0)
}

function sameAs(kind: Phase['kind'], { phases }: Failover): Phase[] {
  return phases.filter(phase => (kind === 'takeover' ? phase.kind !== 'first-request' : phase.kind === kind))
}

/** Two runs of a healthy cluster differ too, so a phase is marked only if it differs by both of these. */
const marked = { ms: 1000, factor: 1.5 }

function comparison(ms: number, usual: Phase[] = []): Markup | string {
  if (usual.length === 0) return '–'
  const usualMs = lengthOf(usual)
  const [shorter, longer] = [Math.min(ms, usualMs), Math.max(ms, usualMs)]
  const differs = longer - shorter >= marked.ms && longer >= shorter * marked.factor
  return html`${precise(usualMs)}${differs && html` <mark>now ${precise(longer - shorter)} ${ms > usualMs ? 'slower' : 'faster'}</mark>`}`
}

function phaseBar({ phases }: Failover): Markup {
  const start = phases[0]?.from ?? 0
  return html`<svg viewBox="0 0 ${Math.ceil(lengthOf(phases)) || 1} 1" preserveAspectRatio="none" aria-hidden="true">${phases.map(
    ({ kind, from, to }) =>
      html`<rect class="${kind}" x="${Math.round(from - start)}" width="${Math.round(to - from)}" height="1"/>`,
  )}</svg>`
}
