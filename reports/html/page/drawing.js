// @ts-check
// The colours, patterns and text helpers that the timeline and its legend draw with.

/** @typedef {CanvasRenderingContext2D} Pen */
/** @typedef {{ y: number, height: number }} Place Where a lane is on the canvas. */
/**
 * The part of the canvas beside the labels, which shows the times from `from` to `to`. `right` is the canvas's edge.
 * @typedef {{ x: number, width: number, right: number, from: number, to: number, xOf: (t: number) => number }} Plot
 */

const rootStyles = getComputedStyle(document.documentElement)
/** @type {Map<string, string>} */
const colours = new Map()
/** @type {Map<string, CanvasPattern | string>} */
const hatches = new Map()

/** Reads a colour from the style sheet, which has light, dark and print variants. @param {string} name */
export function colour(name) {
  const value = colours.get(name) ?? rootStyles.getPropertyValue(`--${name}`).trim()
  colours.set(name, value)
  return value
}

export function forgetColours() {
  colours.clear()
  hatches.clear()
}

/**
 * Patterns keep states distinct in black-and-white print. `pale` is drawn on the page's background.
 * @param {Pen} context @param {string} name @param {'pale' | 'dark'} kind
 */
export function hatch(context, name, kind) {
  const key = `${name} ${kind}`
  const pattern = hatches.get(key) ?? context.createPattern(tileOf(name, kind), 'repeat') ?? colour(name)
  hatches.set(key, pattern)
  return pattern
}

/** @param {string} name @param {'pale' | 'dark'} kind */
function tileOf(name, kind) {
  const tile = document.createElement('canvas')
  const pen = penFor(tile, 8, 8, 1)
  pen.fillStyle = colour(kind === 'pale' ? 'paper' : name)
  pen.fillRect(0, 0, 8, 8)
  pen.strokeStyle = colour(kind === 'pale' ? name : 'paper')
  pen.globalAlpha = kind === 'pale' ? 1 : 0.5
  pen.lineWidth = kind === 'pale' ? 2 : 1.6
  pen.beginPath()
  for (const shift of [-8, 0, 8]) {
    pen.moveTo(shift, kind === 'pale' ? 8 : 0)
    pen.lineTo(shift + 8, kind === 'pale' ? 0 : 8)
  }
  pen.stroke()
  return tile
}

const plainStyles = new Set(['active', 'standby', 'good', 'detection', 'promotion', 'takeover', 'first-request'])
const paleStyles = new Set(['down', 'bad'])

/** Only trouble is hatched. @param {string} style */
export function isPlain(style) {
  return plainStyles.has(style) || style.startsWith('node') || style.startsWith('stage-')
}

/** @param {Pen} context @param {string} style */
export function fillOf(context, style) {
  const [base = ''] = style.split('+')
  if (base.startsWith('node')) return colour(`node${Number(base.slice(4)) % 6}`)
  return isPlain(base) ? colour(base) : hatch(context, base, paleStyles.has(base) ? 'pale' : 'dark')
}

/** @param {number} size */
export function fontOf(size) {
  return `${size}px system-ui, sans-serif`
}

/** @param {HTMLCanvasElement} canvas @param {number} width @param {number} height @param {number} ratio */
export function penFor(canvas, width, height, ratio) {
  const [wide, high] = [Math.round(width * ratio), Math.round(height * ratio)]
  if (canvas.width !== wide || canvas.height !== high) [canvas.width, canvas.height] = [wide, high]
  const context = /** @type {Pen} */ (canvas.getContext('2d'))
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  context.clearRect(0, 0, width, height)
  context.font = fontOf(11)
  context.textBaseline = 'middle'
  return context
}

/**
 * As many of the text's clauses as fit, which may be none. The readout has the whole text.
 * @param {Pen} context @param {string} text @param {number} width
 */
export function fit(context, text, width) {
  const clauses = text.split(', ')
  while (clauses.length > 0 && context.measureText(clauses.join(', ')).width > width) clauses.pop()
  return clauses.join(', ')
}

/**
 * Breaks the text into lines, inside a word only if that is wider than a line.
 * @param {Pen} context @param {string} text @param {number} width
 */
export function wrap(context, text, width) {
  const fits = (/** @type {string} */ line) => context.measureText(line.trimEnd()).width <= width
  const lines = ['']
  for (const part of text.split(/(?<= )/).flatMap(word => (fits(word) ? word : Array.from(word))))
    lines.push(fits(lines.at(-1) + part) ? lines.pop() + part : part)
  return lines
}

/**
 * Draws text on its own background, so that it is readable over anything.
 * @param {Pen} context @param {string} text @param {number} x @param {number} middle
 * @param {{ height: number, ink?: string }} look
 */
export function drawTag(context, text, x, middle, { height, ink = 'ink' }) {
  context.fillStyle = colour('paper')
  context.globalAlpha = 0.87
  context.fillRect(x, middle - height / 2, context.measureText(text).width + 6, height)
  context.globalAlpha = 1
  context.fillStyle = colour(ink)
  context.fillText(text, x + 3, middle + 0.5)
}

/**
 * Where a duration is in a lane with a logarithmic scale.
 * @param {number} ms @param {Place} lane @param {{ least: number, most: number }} scale
 */
export function yOfTime(ms, { y, height }, { least, most }) {
  const share = Math.log(Math.min(Math.max(ms, least), most) / least) / Math.log(most / least)
  return y + height - 3 - share * (height - 6)
}

/**
 * Labels a level of a lane at its right edge, with a faint line across it.
 * @param {Pen} context @param {string} text @param {{ x: number, width: number }} plot @param {number} y
 */
export function drawLevel(context, text, { x, width }, y) {
  context.font = fontOf(9)
  context.fillStyle = colour('muted')
  context.globalAlpha = 0.25
  context.fillRect(x, y, width, 1)
  context.globalAlpha = 1
  drawTag(context, text, x + width - context.measureText(text).width - 6, y, { height: 10, ink: 'muted' })
  context.font = fontOf(11)
}
