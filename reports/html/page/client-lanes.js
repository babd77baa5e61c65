// @ts-check
// Draws what the clients experienced: their throughput and the latency of each operation, with the faults shaded.
import { lowerBound } from './data.js'
import { colour, drawLevel, hatch, yOfTime } from './drawing.js'

/** @import { Operations, Scenario } from './data.js' */
/** @import { Pen, Place, Plot } from './drawing.js' */
/** @typedef {Place & { ops: Operations }} ClientLane */

/**
 * In the order of the codes in `Operations.result`.
 * @type {{ word: string, ink: string, fill: (context: Pen) => string | CanvasPattern }[]}
 */
export const results = [
  { word: 'acknowledged', ink: 'answers', fill: () => colour('answers') },
  { word: 'acknowledged and lost', ink: 'ink', fill: () => colour('ink') },
  { word: 'refused', ink: 'warning', fill: context => hatch(context, 'warning', 'dark') },
  { word: 'unknown', ink: 'bad', fill: context => hatch(context, 'bad', 'pale') },
]

/**
 * A fault acts while it is being injected: a graceful stop hands over before its command returns.
 * @param {Pen} context @param {Place} lane @param {Plot} plot @param {Scenario} scenario
 */
export function shadeFaults(context, { y, height }, { xOf }, { faults, to }) {
  context.fillStyle = colour('fault-shade')
  // One path, so that faults that overlap are no darker than one.
  context.beginPath()
  for (const { proven, requested = proven, healed = to } of faults)
    if (requested !== undefined) context.rect(xOf(requested), y, xOf(healed) - xOf(requested), height)
  context.fill()
}

/** Counts the operations by their result. @param {Operations} ops @param {number} from @param {number} to */
export function resultsBetween({ t, result }, from, to) {
  const counts = results.map(() => 0)
  for (const code of result.subarray(lowerBound(t, from), lowerBound(t, to))) counts[code] = (counts[code] ?? 0) + 1
  return counts
}

const binWidths = [100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 120_000, 600_000]

/** @param {Pen} context @param {ClientLane} lane @param {Plot} plot */
export function drawThroughput(context, { ops, y, height }, plot) {
  const { from, to, xOf } = plot
  // A bin needs a few pixels, and a few operations: otherwise it shows chance instead of a rate.
  const usualGapMs = ((ops.t.at(-1) ?? 0) - (ops.t[0] ?? 0)) / ops.t.length
  const leastMs = Math.max(((to - from) / plot.width) * 5, Math.min(3 * usualGapMs, 1000))
  const binMs = binWidths.find(ms => ms >= leastMs) ?? leastMs
  const first = Math.floor(from / binMs) * binMs
  const bins = Array.from({ length: Math.ceil((to - first) / binMs) }, (_, bin) => {
    const start = first + bin * binMs
    return { start, rates: resultsBetween(ops, start, start + binMs).map(count => (count * 1000) / binMs) }
  })
  const highest = Math.max(1, ...bins.map(({ rates }) => rates.reduce((sum, rate) => sum + rate)))
  for (const { start, rates } of bins) {
    let base = y + height
    results.forEach(({ fill }, code) => {
      const tall = ((rates[code] ?? 0) / highest) * (height - 6)
      base -= tall
      context.fillStyle = fill(context)
      context.fillRect(xOf(start) + 0.5, base, Math.max(1, xOf(start + binMs) - xOf(start) - 1), tall)
    })
  }
  drawLevel(context, `${Math.round(highest)} /s`, plot, y + 6)
}

/** The logarithmic scale, in ms. */
const latencies = { least: 1, most: 60_000 }

/** One dot for each operation, where it was sent. @param {Pen} context @param {ClientLane} lane @param {Plot} plot */
export function drawLatency(context, lane, plot) {
  const { ops } = lane
  const yOf = (/** @type {number} */ ms) => yOfTime(ms, lane, latencies)
  // Failures are drawn last, so that nothing covers them. A long run has many operations on one pixel.
  results.forEach(({ ink }, code) => {
    const drawn = new Set()
    const size = code === 0 ? 2 : 3
    context.fillStyle = colour(ink)
    for (let index = lowerBound(ops.t, plot.from); index < ops.t.length; index += 1) {
      const took = ops.took[index] ?? 0
      const sent = (ops.t[index] ?? 0) - took
      if (ops.result[index] !== code || sent > plot.to) continue
      const [left, top] = [Math.round(plot.xOf(sent)), Math.round(yOf(took))]
      if (drawn.has(left * 10_000 + top)) continue
      drawn.add(left * 10_000 + top)
      context.fillRect(left - 1, top - 1, size, size)
    }
  })
  drawLevel(context, '10 ms', plot, yOf(10))
  drawLevel(context, '1 s', plot, yOf(1000))
}
