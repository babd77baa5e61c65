// @ts-check
// Draws the lanes of a scenario's stages, assertions and faults, and of what the probes saw.
import { lowerBound, sayMs } from './data.js'
import { colour, drawLevel, drawTag, fillOf, fit, hatch, isPlain, yOfTime } from './drawing.js'

/** @import { PackedStretch } from '../timeline-data.ts' */
/** @import { Scenario, Strip } from './data.js' */
/** @import { Pen, Place, Plot } from './drawing.js' */
/** @typedef {Omit<Strip, 'words'>} Samples */

/** @param {Pen} context @param {Place} lane @param {Plot} plot @param {Scenario} scenario */
export function drawStages(context, { y, height }, plot, { stages }) {
  for (const { from, to, stage, name } of stages) {
    const [x, end] = [plot.xOf(from), plot.xOf(to)]
    if (end < plot.x || x > plot.right) continue
    context.fillStyle = colour(`stage-${stage}`) || colour('ground')
    context.fillRect(x, y, Math.max(1, end - x), height)
    context.fillStyle = colour('ink')
    context.fillRect(x, y, 1, height)
    const start = Math.max(x, plot.x)
    context.fillText(fit(context, name, Math.min(end, plot.right) - start - 5), start + 3, y + height / 2 + 0.5)
  }
}

/** @param {Pen} context @param {Place} lane @param {Plot} plot @param {Scenario} scenario */
export function drawSteps(context, { y, height }, { xOf }, { steps }) {
  const middle = y + height / 2
  for (const { from, to, outcome } of steps) {
    const [x, end] = [xOf(from), xOf(to)]
    context.fillStyle = colour('line')
    context.fillRect(x, middle - 2, Math.max(1, end - x), 4)
    if (!outcome) continue
    context.fillStyle = colour({ pass: 'good', fail: 'bad' }[outcome] ?? 'warning')
    context.beginPath()
    if (outcome === 'pass') context.arc(end, middle, 4, 0, 7)
    else if (outcome === 'fail') context.rect(end - 5, middle - 5, 10, 10)
    else {
      context.moveTo(end, middle - 6)
      context.lineTo(end + 6, middle + 5)
      context.lineTo(end - 6, middle + 5)
    }
    context.fill()
    context.strokeStyle = colour('paper')
    context.lineWidth = 1
    context.stroke()
  }
}

/**
 * Repetitions of a fault share a lane.
 * @param {Pen} context @param {Place & { label: string }} lane @param {Plot} plot @param {Scenario} scenario
 */
export function drawFaults(context, { label, y, height }, plot, scenario) {
  const { xOf } = plot
  /** @type {(from: number | undefined, to: number, style: string | CanvasPattern) => void} */
  const bar = (from, to, style) => {
    if (from === undefined) return
    context.fillStyle = style
    context.fillRect(xOf(from), y + 2, Math.max(1.5, xOf(to) - xOf(from)), height - 4)
  }
  for (const { requested, proven, healed, provenHealed } of scenario.faults.filter(({ title }) => title === label)) {
    const end = provenHealed ?? scenario.to
    bar(requested, proven ?? healed ?? end, hatch(context, 'fault', 'pale'))
    bar(proven, healed ?? end, colour('fault'))
    bar(healed, end, hatch(context, 'fault', 'pale'))
    context.fillStyle = colour('ink')
    for (const t of [requested, proven, healed, provenHealed])
      if (t !== undefined) context.fillRect(xOf(t) - 0.75, y, 1.5, height)
    if (proven === undefined) continue
    const [from, to] = [Math.max(xOf(proven), plot.x), Math.min(xOf(healed ?? end), plot.right)]
    const text = `injected, ${sayMs((healed ?? end) - proven)}`
    context.fillStyle = colour('on-dark')
    context.fillText(fit(context, text, to - from - 10), from + 6, y + height / 2 + 0.5)
  }
}

/** @param {Pen} context @param {Place & { stretches: PackedStretch[] }} lane @param {Plot} plot */
export function drawBand(context, { stretches, y, height }, plot) {
  const first = Math.max(0, lowerBound(stretches, plot.from, stretch => stretch[1]) - 1)
  for (const [from, to, style, text] of stretches.slice(first)) {
    if (from > plot.to) break
    const [x, end] = [Math.max(plot.xOf(from), plot.x - 2), Math.min(plot.xOf(to), plot.right + 2)]
    context.fillStyle = fillOf(context, style)
    context.fillRect(x, y, Math.max(1, end - x), height)
    const marked = style.endsWith('+marked')
    if (marked) {
      context.fillStyle = colour('ink')
      context.fillRect(x, y + height - 4, Math.max(1, end - x), 4)
    }
    const label = height < 12 ? '' : fit(context, text, end - x - 10)
    if (label === '') continue
    const middle = y + (height - (marked ? 4 : 0)) / 2
    const [base = ''] = style.split('+')
    if (!isPlain(base)) drawTag(context, label, x + 3, middle, { height: height - 6 })
    else {
      context.fillStyle = colour(base === 'standby' || base.startsWith('stage-') ? 'ink' : 'on-dark')
      context.fillText(label, x + 6, middle + 0.5)
    }
  }
}

/** The logarithmic scale of response times, in ms. */
const responseTimes = { least: 0.1, most: 1000 }

/**
 * Draws an endpoint's samples as dots if there is room, and otherwise as one column for each pixel.
 * @param {Pen} context @param {Place & { strip: Strip }} lane @param {Plot} plot
 */
export function drawStrip(context, lane, plot) {
  const { t, took, code } = lane.strip
  const first = Math.max(0, lowerBound(t, plot.from) - 1)
  const last = Math.min(t.length, lowerBound(t, plot.to) + 1)
  const perPixel = (last - first) / Math.max(1, plot.width)
  const samples = { t: t.subarray(first, last), took: took.subarray(first, last), code: code.subarray(first, last) }
  if (perPixel < 0.5) drawDots(context, lane, plot, samples, Math.max(1.5, Math.min(14, 0.7 / perPixel)))
  else drawColumns(context, lane, plot, samples)
  for (const ms of [1, 100]) drawLevel(context, `${ms} ms`, plot, yOfTime(ms, lane, responseTimes))
}

/** @param {Pen} context @param {Place} lane @param {Plot} plot @param {Samples} samples @param {number} pitch */
function drawDots(context, lane, { xOf }, { t, took, code }, pitch) {
  t.forEach((time, index) => {
    const x = xOf(time)
    context.fillStyle = colour(code[index] ? 'bad' : 'looked')
    context.fillRect(x - pitch / 2, lane.y, pitch, lane.height)
    if (code[index]) return
    context.fillStyle = colour('answers')
    context.fillRect(x - 1.5, yOfTime(took[index] ?? 0, lane, responseTimes) - 1.5, 3, 3)
  })
}

/**
 * A column spans its fastest to its slowest sample, and is red if any failed.
 * @param {Pen} context @param {Place} lane @param {Plot} plot @param {Samples} samples
 */
function drawColumns(context, lane, plot, { t, took, code }) {
  const { y, height } = lane
  const empty = () => ({ count: 0, failed: 0, fastest: Infinity, slowest: 0 })
  const columns = Array.from({ length: Math.ceil(plot.width) + 1 }, empty)
  const scale = plot.width / (plot.to - plot.from)
  t.forEach((time, index) => {
    const column = columns[Math.floor((time - plot.from) * scale)]
    if (!column) return
    column.count += 1
    if (code[index]) column.failed += 1
    else {
      column.fastest = Math.min(column.fastest, took[index] ?? 0)
      column.slowest = Math.max(column.slowest, took[index] ?? 0)
    }
  })
  columns.forEach(({ count, failed, fastest, slowest }, pixel) => {
    if (count === 0) return
    const x = plot.x + pixel
    context.fillStyle = colour(count > failed ? 'looked' : 'bad')
    context.fillRect(x, y, 1, height)
    if (count === failed) return
    const upper = yOfTime(slowest, lane, responseTimes)
    context.fillStyle = colour('answers')
    context.fillRect(x, upper - 0.75, 1, Math.max(1.5, yOfTime(fastest, lane, responseTimes) - upper))
    if (failed === 0) return
    context.fillStyle = colour('bad')
    context.fillRect(x, y, 1, Math.max(height * 0.35, (height * failed) / count))
  })
}
