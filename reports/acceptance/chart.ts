// Draws the printed timeline: a bar for each endpoint and node, below the numbered faults, in black and white.
import { html, Markup } from '../html/markup.ts'
import type { Row, Stretch } from '../lanes.ts'
import type { ScenarioReport } from '../model.ts'
import type { ReportWording } from './report.ts'
import type { ReportedRun } from '../verdict/replaced.ts'

const width = 720
const left = 130
const lane = 15
const fault = 10
const mostLanes = 10

type Bar = Pick<Stretch, 'from' | 'to' | 'style'>

export function timeline(
  { from, to, faults, outages }: ScenarioReport,
  run: ReportedRun,
  { t, translate }: ReportWording,
): Markup | false {
  const rows = onePerThing(run.report.read({ from, to }).rows)
    .slice(0, mostLanes)
    .map(row => ({ name: row.about === 'cluster' ? translate(row.name) : row.name, bars: barsOf(row) }))
  if (rows.length === 0) return false
  // An endpoint may answer while writes stall, so the outages of the table have a bar of their own.
  const outageBars = outages.flatMap(({ ms, from = 0, to = 0 }): Bar[] => (ms > 0 ? [{ from, to, style: 'bad' }] : []))
  if (outageBars.length > 0) rows.unshift({ name: t('without-service'), bars: outageBars })
  const x = (at: number): number =>
    left + ((Math.min(to, Math.max(from, at)) - from) / (to - from)) * (width - left - 4)
  const brackets = bracketsOf(
    faults.map(({ phases: { requested, proven, healed } }) => ({
      begin: x((requested ?? proven)?.t ?? from),
      end: x(healed?.t ?? to),
    })),
  )
  const top = 4 + fault * (1 + Math.max(-1, ...brackets.map(({ level }) => level)))
  const bottom = top + rows.length * lane
  const used = new Set<Stretch['style']>()
  const bars = rows.map((row, index) => {
    const shown = row.bars.filter(bar => bar.to > from && bar.from < to)
    for (const { style } of shown) used.add(style)
    return html`<text x="0" y="${top + index * lane + 10}">${row.name.slice(0, 24)}</text>${shown.map(bar => html`<rect class="${bar.style}" x="${x(bar.from).toFixed(1)}" y="${top + index * lane + 2}" width="${Math.max(0.6, x(bar.to) - x(bar.from)).toFixed(1)}" height="10"/>`)}`
  })
  const legendOf = (style: Stretch['style']): string => {
    const own = run.report.presentation.legend[style]
    return own === undefined ? t(style) : translate(own)
  }
  const seconds = stepFor((to - from) / 1000)
  // Use the run's clock, like every other time in the report.
  const [first, last] = [Math.ceil(from / 1000 / seconds), Math.floor(to / 1000 / seconds)]
  const marks = Array.from({ length: last - first + 1 }, (_, index) => (first + index) * seconds)
  return html`<figure class="timeline"><svg viewBox="0 0 ${width} ${bottom + 14}" role="img" aria-label="${t('what-happened-when')}">
${patterns}${brackets.map(({ begin, end, level }, index) => {
    const y = 10 + level * fault
    return html`<path class="fault" d="M${begin.toFixed(1)} ${bottom}V${y}H${end.toFixed(1)}V${bottom}"/><text class="small" x="${(begin + 2).toFixed(1)}" y="${y - 2}">${index + 1}</text>`
  })}
${bars}${marks.map(mark => html`<path class="tick" d="M${x(mark * 1000).toFixed(1)} ${bottom}v3"/><text class="small" text-anchor="middle" x="${Math.min(width - 12, x(mark * 1000)).toFixed(1)}" y="${bottom + 11}">${mark} s</text>`)}
</svg><figcaption>${[...used].map(style => html`<span><svg class="key" viewBox="0 0 24 10"><rect class="${style}" x="1" y="1" width="22" height="8"/></svg> ${legendOf(style)}</span> `)}</figcaption></figure>`
}

const patterns = new Markup(
  '<defs><pattern id="hatch" width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="4" height="4" fill="#fff"/><path d="M0 0V4" stroke="#000" stroke-width="2"/></pattern><pattern id="dots" width="4" height="4" patternUnits="userSpaceOnUse"><rect width="4" height="4" fill="#fff"/><circle cx="2" cy="2" r=".9" fill="#000"/></pattern></defs>',
)

/** Overlapping faults are stacked. */
function bracketsOf(faults: { begin: number; end: number }[]): { begin: number; end: number; level: number }[] {
  const ends: number[] = []
  return faults.map(({ begin, end }) => {
    const free = ends.findIndex(taken => taken + 8 < begin)
    const level = free < 0 ? ends.length : free
    ends[level] = Math.max(end, begin + 8)
    return { begin, end, level }
  })
}

/** Keeps the first observer of each node, and the one of each endpoint that failed most: a port may stay open. */
function onePerThing(rows: Row[]): Row[] {
  const failedMs = (row: Row): number => {
    const bars = row.about === 'door' ? barsOf(row) : []
    // A probe that never got an answer, such as a blocked ping, says nothing.
    if (bars.every(({ style }) => style === 'bad')) return 0
    return bars.reduce((sum, { from, to, style }) => (style === 'bad' ? sum + to - from : sum), 0)
  }
  return [...Map.groupBy(rows, ({ name }) => name).values()].flatMap(observers =>
    observers.toSorted((a, b) => failedMs(b) - failedMs(a)).slice(0, 1),
  )
}

function barsOf({ every, samples, stretches }: Row): Bar[] {
  const bars: Bar[] = []
  if (!every) {
    for (const { from, to, style } of stretches) {
      const last = bars.at(-1)
      if (last?.style === style && last.to >= from) last.to = to
      else bars.push({ from, to, style })
    }
    return bars
  }
  for (const { t, tookMs = 0, error } of samples) {
    const style = error === undefined ? 'good' : 'bad'
    const last = bars.at(-1)
    if (last?.style === style) last.to = t + tookMs
    else {
      if (last) last.to = Math.max(last.to, t)
      bars.push({ from: t, to: t + tookMs, style })
    }
  }
  return bars
}

/** A round number of seconds that gives at most about ten ticks. */
function stepFor(seconds: number): number {
  return [5, 10, 20, 30, 60, 120, 300, 600].find(step => seconds / step <= 10) ?? 1800
}
