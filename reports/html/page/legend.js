// @ts-check
// Draws the timeline's legend: a line for each kind of lane, with only the fills that the scenario uses.
import { results } from './client-lanes.js'
import { colour, fillOf, hatch, penFor } from './drawing.js'

/** @import { Scenario } from './data.js' */
/** @import { Pen } from './drawing.js' */
/** @typedef {{ word: string, fill: (context: Pen) => string | CanvasPattern, underline?: string }} LegendEntry */

/** @param {Element} list @param {Scenario} scenario */
export function drawLegend(list, scenario) {
  const groups = Object.entries(legendOf(scenario)).filter(([, entries]) => entries.length > 0)
  list.replaceChildren(
    ...groups.map(([name, entries]) => {
      const item = document.createElement('li')
      item.append(Object.assign(document.createElement('b'), { textContent: name }), ...entries.map(legendEntry))
      return item
    }),
  )
}

/** @param {LegendEntry} entry */
function legendEntry({ word, fill, underline }) {
  const [item, swatch] = [document.createElement('span'), document.createElement('canvas')]
  const context = penFor(swatch, 26, 12, 2)
  context.fillStyle = fill(context)
  context.fillRect(0, 0, 26, 12)
  if (underline) {
    context.fillStyle = colour(underline)
    context.fillRect(0, 8, 26, 4)
  }
  item.append(swatch, word)
  return item
}

/** @param {Scenario} scenario @returns {Record<string, LegendEntry[]>} */
function legendOf({ faults, nodes, rows, clients, legend }) {
  const used = new Set(rows.flatMap(({ stretches = [] }) => stretches.flatMap(([, , style]) => style.split('+'))))
  const usual = { active: 'active', standby: 'standby', down: 'down' }
  const { marked = 'marked', ...states } = { ...usual, good: 'OK', warning: 'degraded', bad: 'no response', ...legend }
  /** @type {LegendEntry[]} */
  const ofFaults = [
    { word: 'injecting or healing', fill: context => hatch(context, 'fault', 'pale') },
    { word: 'injected', fill: () => colour('fault') },
  ]
  /** @type {LegendEntry[]} */
  const ofEndpoints = [
    { word: 'responds (height: latency)', fill: () => colour('looked'), underline: 'answers' },
    { word: 'does not respond', fill: () => colour('bad') },
  ]
  return {
    Faults: faults.length > 0 ? ofFaults : [],
    Clients: results.filter((_, code) => clients.some(({ result }) => result.includes(code))),
    Endpoints: rows.some(({ strip }) => strip) ? ofEndpoints : [],
    Nodes: nodes.flatMap((node, index) => (used.has(`node${index}`) ? filled([`node${index}`, node]) : [])),
    States: [
      ...Object.entries(states)
        .filter(([style]) => used.has(style))
        .map(filled),
      ...(used.has('marked') ? [{ word: marked, fill: () => colour('active'), underline: 'ink' }] : []),
    ],
  }
}

/** @param {[style: string, word: string]} entry @returns {LegendEntry} */
function filled([style, word]) {
  return { word, fill: context => fillOf(context, style) }
}
