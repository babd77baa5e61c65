// Renders one step of a scenario in report.html, with its transcripts and screenshots.
import type { Exhibit, NumberedLine } from '../evidence.ts'
import type { StepReport } from '../model.ts'
import { precise, sayBytes } from '../say.ts'
import { sayAttested } from '../test-plan/words.ts'
import { html, Markup } from './markup.ts'
import { checkWords, icon, sayMoment, type Tone } from './words.ts'
import { sayMeasured, sayTimeLimit } from '../../harness/history/timing.ts'

export function stepPart(step: StepReport, anchor: string, exhibits: Exhibit[]): Markup {
  const tone: Tone = step.outcome ?? (step.to === undefined ? 'unknown' : 'none')
  const told = step.outcome ? checkWords[step.outcome] : step.to === undefined ? 'Never ended' : ''
  const number = step.planStep && `${step.planStep.case} step ${step.planStep.number}: `
  const wanted = tone === 'fail' || tone === 'unknown'
  const tags = [...(step.attested ? ['attested'] : []), ...exhibits.map(exhibitWord)]
  const took = step.to !== undefined && step.to > step.from && `, took ${precise(step.to - step.from)}`
  const head = html`${told ? icon(tone) : html`<span class="icon"></span>`}<b>${number}${step.title}</b>
${wanted && html`<span class="word ${tone}">${told}</span>`}
${[...new Set(tags)].map(kind => html`<span class="tag">${kind}</span>`)}
<span class="time">${sayMoment(step.from)}${took}</span>`
  const facts = factList({
    Expected: step.expected,
    Observed: step.observed,
    Time: step.timing && `${sayTimeLimit(step.timing)}. ${sayMeasured(step.timing)}`,
    'Counts toward': [step.check ?? [], step.rows].flat().join(', '),
  })
  if (!facts && tags.length === 0)
    return html`<div class="step ${tone}" id="${anchor}"><p class="title">${head}</p></div>`
  return html`<details class="step ${tone}" id="${anchor}"${new Markup(wanted ? ' open' : '')}>
<summary class="title">${head}</summary>${facts}${attestedPart(step)}${exhibitList(exhibits)}</details>`
}

/** Empty facts are left out. */
export function factList(facts: Record<string, string | undefined>): Markup | false {
  const items = Object.entries(facts).flatMap(([name, text]) =>
    text ? html`<dt>${name}</dt><dd>${capped(text)}</dd>` : [],
  )
  return items.length > 0 && html`<dl>${items}</dl>`
}

export function attestedPart({ attested }: Pick<StepReport, 'attested'>): Markup | undefined {
  return attested && html`<p class="attested"><b>${sayAttested(attested)}.</b> ${attested.note}</p>`
}

export function exhibitList(exhibits: Exhibit[]): Markup | false {
  return exhibits.length > 0 && html`<div class="exhibits">${exhibits.map(exhibitPart)}</div>`
}

const observedCharacters = 4000

function capped(text: string): string {
  const more = text.length - observedCharacters
  return more <= 0
    ? text
    : `${text.slice(0, observedCharacters)}… (${more.toLocaleString('en')} more characters in history.jsonl)`
}

function exhibitWord({ kind }: Exhibit): string {
  return { lines: 'transcript', text: 'transcript', picture: 'screenshot', file: 'file' }[kind]
}

function exhibitPart(exhibit: Exhibit): Markup {
  const { title, path } = exhibit
  if (exhibit.kind === 'file')
    return html`<div class="exhibit"><h5>${title}
${exhibit.linked ? fileLink(path, sayBytes(exhibit.bytes)) : html`<span class="muted">${path}</span>`}</h5>
${exhibit.why && html`<p class="muted">${exhibit.why}</p>`}</div>`
  if (exhibit.kind === 'picture')
    return html`<div class="exhibit"><h5>${title} ${fileLink(path, 'open')}</h5>
<img alt="Screenshot: ${title}" src="${new Markup(exhibit.dataUri)}" loading="lazy" decoding="async"></div>`
  const shown =
    exhibit.kind === 'lines'
      ? html`<div class="judged">${exhibit.lines.map(numberedLine)}</div>`
      : html`<pre tabindex="0">${textOf(exhibit)}</pre>`
  return html`<div class="exhibit"><h5>${title} ${fileLink(path, 'open')}</h5>${shown}</div>`
}

function numberedLine({ number, text, judged }: NumberedLine): Markup {
  return html`<pre data-line="${number}"${judged && new Markup(' role="mark"')}>${text}</pre>`
}

function textOf({ path, head, tail, leftOutBytes }: Extract<Exhibit, { kind: 'text' }>): (string | Markup)[] {
  const link = fileLink(path, path)
  const gap = html`<span class="cut">… ${sayBytes(leftOutBytes)} omitted; full transcript: ${link} …</span>`
  return leftOutBytes > 0 ? [head, gap, tail] : [head]
}

/** Relative and percent-encoded, so that it can only point to a local file. */
export function fileLink(path: string, text: string, hash = ''): Markup {
  return html`<a href="./${path.split('/').map(encodeURIComponent).join('/')}${hash}">${text}</a>`
}
