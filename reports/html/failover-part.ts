// Renders the phases of a failover, next to those of a passing run if there is one.
import { precise } from '../say.ts'
import { phaseNames, type Failover, type Phase } from './failovers.ts'
import { timeButton } from './failure-part.ts'
import { html, type Markup } from './markup.ts'
import type { PackedScenario } from './pack.ts'

/** `fault` is the fault's index in its scenario. */
export function failoverPart(fault: number, { failovers, baseline }: PackedScenario): Markup | false {
  const [own, usual] = [failovers, baseline?.failovers].map(all => all?.find(failover => failover.fault === fault))
  if (!own)
    return usual !== undefined && note(`No failover. In the passing run it took ${precise(lengthOf(usual.phases))}.`)
  const row = (name: Markup, phases: Phase[], before: Phase[] | undefined, until?: Markup): Markup =>
    html`<tr><td class="nowrap">${name}</td><td class="number" data-label="Took">${precise(lengthOf(phases))}</td>
${baseline && html`<td data-label="Passing run">${comparison(lengthOf(phases), before)}</td>`}
<td>${until}</td></tr>`
  const rows = own.phases.map(phase =>
    row(
      html`<span class="swatch ${phase.kind}"></span>${phaseNames[phase.kind]}`,
      [phase],
      usual && sameAs(phase.kind, usual),
      html`${timeButton(phase.to)} ${phase.until}`,
    ),
  )
  const total = rows.length > 1 && row(html`Whole failover`, own.phases, usual?.phases)
  return html`<div class="failover">${phaseBar(own)}<div class="scroll"><table class="stack"><thead><tr>
<th>Failover to ${own.node}</th><th class="number">Took</th>${baseline && html`<th>Passing run</th>`}<th>Ended</th>
</tr></thead><tbody>${rows}${total}</tbody></table></div>
<p class="muted">The phases count from the start of the fault. The outage counts only while clients were not served.</p>
</div>${baseline && !usual && note('In the passing run, this fault caused no failover.')}`
}

function note(text: string): Markup {
  return html`<p class="failover"><mark>${text}</mark></p>`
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
  const change = `now ${precise(longer - shorter)} ${ms > usualMs ? 'slower' : 'faster'}`
  return html`${precise(usualMs)}${differs && html` <mark>${change}</mark>`}`
}

function phaseBar({ phases }: Failover): Markup {
  const start = phases[0]?.from ?? 0
  const width = Math.ceil(lengthOf(phases)) || 1
  return html`<svg viewBox="0 0 ${width} 1" preserveAspectRatio="none" aria-hidden="true">${phases.map(
    ({ kind, from, to }) =>
      html`<rect class="${kind}" x="${Math.round(from - start)}" width="${Math.round(to - from)}" height="1"/>`,
  )}</svg>`
}
