// Renders a scenario's timeline with its logs beside it, and the data that the page's script draws them from.
import type { ScenarioReport } from '../model.ts'
import { precise } from '../say.ts'
import { logFile } from './logs/log-file.ts'
import type { PackedLogs } from './logs/pack.ts'
import { dataBlock, html, type Markup } from './markup.ts'
import type { PackedScenario } from './pack.ts'
import type { TimelineData } from './timeline-data.ts'
import { sayDate } from './words.ts'

/** The page's script fills it with the facts under the cursor. */
export const readout = html`<dl class="readout" tabindex="0" aria-label="At the cursor" aria-live="polite"></dl>`

export function timelineFigure({ title }: ScenarioReport, number: number, packed: PackedScenario): Markup {
  const { timeline, logs } = packed
  const hasLogs = logs.nodes.length > 0
  return html`<figure data-timeline="${number}" class="${hasLogs && 'with-logs'}">
${timelineChart(timeline, { heading: 'Timeline', title })}
<div class="beside">${readout}
${hasLogs && logPane(logs)}</div>
<figcaption class="muted">${captionOf(packed).join(' ')}</figcaption>
${dataBlock(`timeline-${number}`, timeline)}
<noscript><p class="muted">The timeline and the logs need JavaScript. The results below are text.</p></noscript>
</figure>`
}

export function timelineChart(timeline: TimelineData, { heading, title }: { heading: string; title: string }): Markup {
  return html`<div class="chart"><div class="tools"><h3>${heading}</h3>${zoomButtons(timeline)}
<span class="muted mouse">Click to keep the cursor, drag to zoom, shift-drag to move.</span></div>
<canvas tabindex="0" role="img" aria-label="Timeline of ${title}. Arrow keys move the cursor, plus and minus zoom,
n and p go to the next and previous event; the facts under the cursor follow."></canvas>
<ul class="legend"></ul></div>`
}

/** Of more outages, only the longest get a button. */
const mostButtons = 6

function zoomButtons({ outages, failures }: TimelineData): Markup {
  const longest = outages.toSorted((a, b) => b.ms - a.ms).slice(0, mostButtons)
  const toOutages = outages.map((outage, index) => {
    const name = `Outage${outages.length > 1 ? ` ${index + 1}` : ''} (${precise(outage.ms)})`
    const button = html`<button type="button" data-do="outage" data-index="${index}">${name}</button>`
    return longest.includes(outage) && button
  })
  return html`<button type="button" data-do="all">All</button>
${failures.length > 0 && html`<button type="button" data-do="failure">First failure</button>`}${toOutages}
<button type="button" data-do="in" aria-label="Zoom in">+</button>
<button type="button" data-do="out" aria-label="Zoom out">−</button>
<button type="button" data-do="left" aria-label="Earlier">‹</button>
<button type="button" data-do="right" aria-label="Later">›</button>`
}

function logPane({ nodes, compared }: PackedLogs): Markup {
  const nodeBoxes = nodes.map((node, index) => {
    const box = html`<input type="checkbox" name="node" value="${node}" checked>`
    return html`<label class="node node${index % 6}">${box}${node}</label>`
  })
  return html`<div class="logs" data-src="${logFile}"><div class="tools"><h3>Logs</h3>
<input type="search" name="text" placeholder="Filter: word !without" aria-label="Filter the logs by text">
<select name="level" aria-label="Level"><option value="info">All levels</option>
<option value="warning">Warnings and errors</option><option value="error">Errors</option></select>
<output class="muted"></output></div>
<div class="tools">${nodeBoxes}<label><input type="checkbox" name="fold" checked>Fold repeats</label>
${compared && html`<label><input type="checkbox" name="differences">Only differences</label>`}</div>
<p class="absent muted">Logs can hold secrets, so this file has none. They appear when you open it in the run's folder,
beside <code>evidence/</code>.</p>
<ol class="lines" tabindex="0" aria-label="Log lines"></ol></div>`
}

function captionOf({ logs: { nodes, notes, compared }, baseline }: PackedScenario): string[] {
  const passing = baseline && `Compared with the passing run ${baseline.run} of ${sayDate(baseline.startedAt)}.`
  const marks = compared
    ? 'Lines marked “new” occur only in this run, and lines marked “missing” only in the passing run.'
    : 'Logs were not compared, because one of the runs has none.'
  return [
    ...(passing ? [passing, marks] : []),
    ...notes,
    ...(nodes.length + notes.length === 0
      ? ['There are no log lines. To collect them, Haywire needs a root shell, and onNodes.logs on a generic cluster.']
      : []),
  ]
}
