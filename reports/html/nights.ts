// Draws the nightly trend of a scenario as a chart and a table. Shapes show each result, so it reads without colour.
import { sayMs } from '../../harness/time/duration.ts'
import type { MeasuredNights, Night, ScenarioNights } from '../trends/nightly-runs.ts'
import type { Ending } from '../run-file.ts'
import { count, precise } from '../say.ts'
import { html, type Markup } from './markup.ts'
import { endingWords, sayDate, shapes, word } from './words.ts'

const width = 720
const left = 44
const right = 6
const heading = 18
const plot = 62
const gap = 10
const verdicts = 22
/** room for a date or the name of a build */
const labelWidth = 74

export function nightsPart(trend: ScenarioNights): Markup | false {
  const { nights, measured } = trend
  if (nights.length < 2) return false
  const step = (width - left - right) / nights.length
  const x = (night: number): number => left + (night + 0.5) * step
  const bottom = verdicts + measured.length * (heading + plot + gap)
  const tops = measured.map((_, index) => verdicts + index * (heading + plot + gap))
  const builds = nights.flatMap(({ build }, night) => (build === nights[night - 1]?.build ? [] : [{ build, night }]))
  // If most nights have a new build, lines between builds are only clutter.
  const lines = builds.length <= nights.length / 2 ? builds.slice(1) : []
  return html`<h3>Nightly trend</h3>
<figure class="nights"><div class="scroll"><svg viewBox="0 0 ${width} ${bottom + 32}" role="img" aria-label="${summaryOf(trend)}">
${lines.map(({ night }) => html`<path class="build" d="M${at(x(night) - step / 2)} 0V${verdicts - 4}${tops.map(top => `M${at(x(night) - step / 2)} ${top + heading}v${plot}`).join('')}"/>`)}
${nights.map(({ ending }, night) => {
  const size = Math.min(13, step * 0.9)
  return html`<use class="${ending}" href="#i-${shapes[ending]}" x="${at(x(night) - size / 2)}" y="3" width="${at(size)}" height="${at(size)}"/>`
})}
${measured.map((one, index) => panel(one, { top: tops[index] ?? 0, nights, x }))}
<text x="0" y="${bottom + 12}">Night</text><text x="0" y="${bottom + 26}">Build</text>
${spaced(nights.map(({ startedAt }, night) => ({ text: startedAt.slice(0, 10), x: x(night) }))).map(label => text(label, bottom + 12))}
${spaced(builds.map(({ build, night }) => ({ text: build.replace(/^build /, ''), x: x(night) }))).map(label => text(label, bottom + 26))}
</svg></div>
<figcaption>${legendOf(nights)} Each mark is the median of a night. Its whiskers show the shortest and longest run, or the error of a single run. The dashed line is the limit.${lines.length > 0 && ' A thin vertical line marks a new build.'}</figcaption></figure>
<details><summary>Show as a table</summary>${tableOf(trend)}</details>`
}

function panel(
  { title, limitMs, spreads }: MeasuredNights,
  { top, nights, x }: { top: number; nights: Night[]; x: (night: number) => number },
): Markup {
  const mostMs = Math.max(1, ...spreads.map(spread => spread?.mostMs ?? 0))
  // Scaling to a far larger limit would flatten all marks.
  const isFar = limitMs !== undefined && limitMs > 4 * mostMs
  const fullMs = (limitMs === undefined || isFar ? mostMs : Math.max(limitMs, mostMs)) * 1.15
  const floor = top + heading + plot
  const y = (ms: number): number => floor - (ms / fullMs) * plot
  const limitY = limitMs === undefined ? 0 : isFar ? top + heading : y(limitMs)
  return html`<text class="title" x="0" y="${top + 12}">${capital(title)}</text>
${limitMs !== undefined && html`<text class="limit" x="${width - right}" y="${top + 12}" text-anchor="end">limit ${sayMs(limitMs)}${isFar && ' (off the scale)'}</text><path class="${isFar ? 'limit far' : 'limit'}" d="M${left} ${at(limitY)}H${width - right}"/>`}
${gridOf(fullMs).map(ms => html`<path class="grid" d="M${left} ${at(y(ms))}H${width - right}"/><text x="${left - 5}" y="${at(y(ms) + 3.5)}" text-anchor="end">${ms === 0 ? '0' : sayMs(ms)}</text>`)}
${spreads.map(
  (spread, night) =>
    spread &&
    html`<g class="${nights[night]?.ending}"><path class="spread" d="${whisker(x(night), y(spread.leastMs), y(spread.mostMs))}"/>${mark(nights[night]?.ending, x(night), y(spread.medianMs))}</g>`,
)}`
}

function whisker(x: number, from: number, to: number): string {
  const end = (y: number): string => `M${at(x - 2.5)} ${at(y)}h5`
  return `M${at(x)} ${at(from)}V${at(to)}${end(from)}${end(to)}`
}

/** A dot for a pass, otherwise the icon of the result. */
function mark(ending: Ending = 'pass', x: number, y: number): Markup {
  return ending === 'pass'
    ? html`<circle cx="${at(x)}" cy="${at(y)}" r="2.6"/>`
    : html`<use href="#i-${shapes[ending]}" x="${at(x - 4.5)}" y="${at(y - 4.5)}" width="9" height="9"/>`
}

/** Zero and one or two round figures. */
function gridOf(fullMs: number): number[] {
  const unit = 10 ** Math.floor(Math.log10(fullMs))
  const step = [unit / 5, unit / 2, unit, 2 * unit, 5 * unit].find(ms => fullMs / ms < 3) ?? fullMs
  return [0, step, 2 * step].filter(ms => ms < fullMs)
}

interface Label {
  text: string
  x: number
}

/** The labels that fit, giving priority to the latest night. */
function spaced(labels: Label[]): Label[] {
  return labels.reduceRight<Label[]>(
    (shown, label) => (shown[0] && shown[0].x - label.x < labelWidth ? shown : [label, ...shown]),
    [],
  )
}

function text({ text, x }: Label, y: number): Markup {
  const anchor = x > width - labelWidth / 2 ? 'end' : x < left + labelWidth / 2 ? 'start' : 'middle'
  const place = { end: width - right, start: left, middle: x }[anchor]
  return html`<text x="${at(place)}" y="${y}" text-anchor="${anchor}">${text.length > 13 ? `${text.slice(0, 12)}…` : text}</text>`
}

const at = (place: number): string => String(Number(place.toFixed(1)))

const capital = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`

function legendOf(nights: Night[]): Markup {
  const endings = new Set(nights.map(({ ending }) => ending))
  return html`${[...endings].map(ending => html`${word(ending, endingWords[ending])} `)}`
}

function summaryOf({ nights, measured }: ScenarioNights): string {
  const endings = Map.groupBy(nights, ({ ending }) => ending)
  const figures = measured.flatMap(({ title, limitMs, spreads }) => {
    const last = spreads.at(-1)
    const most = Math.max(...spreads.map(spread => spread?.mostMs ?? 0))
    const limit = limitMs === undefined ? '' : `, limit ${sayMs(limitMs)}`
    return [
      `${capital(title)}: ${last ? precise(last.medianMs) : 'not measured'} in the last night, at most ${precise(most)}${limit}.`,
    ]
  })
  return [
    `${count(nights.length, 'night')}: ${[...endings].map(([ending, those]) => `${those.length} ${endingWords[ending].toLowerCase()}`).join(', ')}.`,
    ...figures,
    'The table below has each night.',
  ].join(' ')
}

function tableOf({ nights, measured }: ScenarioNights): Markup {
  return html`<div class="scroll"><table class="stack"><thead><tr><th>Night</th><th>Build</th><th>Verdict</th>${measured.map(({ title }) => html`<th class="number">${capital(title)}</th>`)}</tr></thead><tbody>
${nights
  .map((one, night) => ({ ...one, night }))
  .toReversed()
  .map(
    ({ startedAt, build, ending, isExpected, runs, ended, night }) =>
      html`<tr class="${ending}"><td class="nowrap">${sayDate(startedAt)}</td><td>${build}</td><td>${word(ending, isExpected ? 'Failed (expected)' : endingWords[ending])}${runs > 1 && ` ${ended} of ${runs}`}</td>${measured.map(
        ({ title, spreads }) => {
          const spread = spreads[night]
          return html`<td class="number" data-label="${capital(title)}">${spread ? `${precise(spread.medianMs)}${runs > 1 ? ` (${precise(spread.leastMs)} to ${precise(spread.mostMs)})` : ''}` : '–'}</td>`
        },
      )}</tr>`,
  )}
</tbody></table></div>`
}
