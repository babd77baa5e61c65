// @ts-check
// The pane beside the timeline: all nodes' log lines and the scenario's own events, filtered and kept at the cursor.
import { lowerBound, sayClock } from './data.js'
import { phasesOf } from './readout.js'

/** @import { Scenario } from './data.js' */
/** @import { LogEntry, ShownLine } from '../logs/pack.ts' */
/** @import { ScenarioLogs } from '../logs/log-file.ts' */
/** @typedef {{ t: number, kind: 'fault' | 'failure' | 'role' | 'omitted', event: string }} Marker */
/** @typedef {ShownLine | Marker} LogRow */

/** Only this many rows are in the document, because a scenario may log tens of thousands of lines. */
const renderedRows = 240
/** The rows are replaced when the reader comes this close to the first or the last of them. */
const spareRows = 50
const logLevels = ['info', 'warning', 'error']

export class LogView {
  #pane
  #list
  #scenario
  /** @type {LogRow[]} */
  #all
  /** the rows that pass the filters @type {LogRow[]} */
  #shown = []
  /** the index in `#shown` of the first row in the document */
  #first = 0
  /** @type {number | undefined} */
  #cursor

  /**
   * `onPick` gets the time of a row that the reader clicks.
   * @param {Element} pane @param {Scenario} scenario @param {LogEntry[]} entries @param {(t: number) => void} onPick
   */
  constructor(pane, scenario, entries, onPick) {
    this.#pane = pane
    this.#list = /** @type {HTMLElement} */ (pane.querySelector('.lines'))
    this.#scenario = scenario
    this.#all = [...entries.map(rowOf), ...markersOf(scenario)].sort((a, b) => a.t - b.t)
    pane.addEventListener('input', () => this.#filter())
    this.#list.addEventListener('scroll', () => this.#keepUp())
    this.#list.addEventListener('click', ({ target }) => {
      const item = /** @type {Element} */ (target).closest('li')
      const row = item && this.#shown[this.#first + this.#items().indexOf(item)]
      if (!row || getSelection()?.isCollapsed === false) return
      item.classList.toggle('whole')
      this.#cursor = row.t
      this.#mark(item)
      onPick(row.t)
    })
    this.#filter()
  }

  /** Scrolls to the last row at or before this time. @param {number} t */
  follow(t) {
    if (t === this.#cursor) return
    this.#cursor = t
    this.#showCursor()
  }

  #showCursor() {
    const t = this.#cursor ?? this.#scenario.faults[0]?.requested ?? this.#scenario.from
    const index = Math.max(0, lowerBound(this.#shown, t + 0.001, row => row.t) - 1)
    this.#mark(this.#place(index, this.#list.clientHeight * 0.4))
  }

  /** @param {Element | undefined} item */
  #mark(item) {
    this.#list.querySelector('[aria-current]')?.removeAttribute('aria-current')
    item?.setAttribute('aria-current', 'true')
  }

  #filter() {
    const passes = filterIn(this.#pane)
    this.#shown = this.#all.filter(row => 'event' in row || passes(row))
    const lines = (/** @type {LogRow[]} */ rows) =>
      rows.filter(row => 'text' in row && row.differs !== 'missing').length.toLocaleString('en')
    const status = this.#pane.querySelector('output')
    if (status) status.textContent = `${lines(this.#shown)} of ${lines(this.#all)} lines`
    this.#list.replaceChildren()
    this.#showCursor()
  }

  /** Replaces the rows before the reader scrolls out of them, without moving what is on screen. */
  #keepUp() {
    const items = this.#items()
    const { scrollTop } = this.#list
    const top = lowerBound(items, scrollTop, item => item.offsetTop)
    const item = items[top]
    if (item && !this.#hasRowsAround(this.#first + top)) this.#place(this.#first + top, item.offsetTop - scrollTop)
  }

  /** @param {number} index */
  #hasRowsAround(index) {
    const end = this.#first + this.#list.childElementCount
    return this.#first <= Math.max(0, index - spareRows) && end >= Math.min(this.#shown.length, index + 2 * spareRows)
  }

  /** Puts a row this many pixels below the top of the pane, and returns it. @param {number} index @param {number} y */
  #place(index, y) {
    if (!this.#hasRowsAround(index)) {
      this.#first = Math.max(0, index - 2 * spareRows)
      const nodes = controlsIn(this.#pane, 'node').map(({ value }) => value)
      const rows = this.#shown.slice(this.#first, this.#first + renderedRows)
      const folds = isFolding(this.#pane)
      this.#list.replaceChildren(...rows.map(row => itemOf(row, { nodes, folds, scenario: this.#scenario })))
    }
    const item = this.#items()[index - this.#first]
    if (item) this.#list.scrollTop = item.offsetTop - y
    return item
  }

  #items() {
    return /** @type {HTMLLIElement[]} */ ([...this.#list.children])
  }
}

/** Adds the lines that are shown outside the pane. @param {Element} figure @param {ScenarioLogs} logs */
export function quoteLogs(figure, { leads, excerpt }) {
  const list = figure.closest('section')?.querySelector('.leads')
  const lines = leads[list?.getAttribute('data-check') ?? ''] ?? []
  for (const [index, line] of lines.entries()) list?.querySelectorAll('code')[index]?.replaceChildren(line)
  if (excerpt.length === 0) return
  // Paper cannot scroll, so it gets the lines at the first failure instead of the pane.
  const printed = textElement('div', 'excerpt', '')
  const heading = textElement('h3', '', 'Log lines nearest to the first failure')
  printed.append(heading, ...excerpt.map(line => textElement('p', '', line)))
  figure.after(printed)
}

/** @param {LogEntry} entry @returns {LogRow} */
function rowOf(entry) {
  if (!('omitted' in entry)) return entry
  const lines = entry.omitted.toLocaleString('en')
  return { t: entry.t, kind: 'omitted', event: `Lines omitted here: ${lines}. The files in evidence/ have them.` }
}

/** @param {Scenario} scenario @returns {Marker[]} */
function markersOf({ faults, failures, rows, from }) {
  const marker = (/** @type {Marker['kind']} */ kind, /** @type {number} */ t, /** @type {string} */ event) => ({
    kind,
    t,
    event,
  })
  return [
    ...faults.flatMap(fault =>
      phasesOf(fault)
        .filter(({ word }) => word === 'injecting' || word === 'healing')
        .map(({ word, at }) => marker('fault', at, `${word === 'healing' ? 'Healing' : 'Injecting'}: ${fault.title}`)),
    ),
    ...failures.map(({ t, title }) => marker('failure', t, `Failed check: ${title}`)),
    ...rows.flatMap(({ label, thin, stretches = [] }) =>
      stretches
        .filter(([t, , style], index) => {
          const before = stretches[index - 1]?.[2]
          return !thin && t > from && style.startsWith('active') && before?.startsWith('active') === false
        })
        .map(([t, , , text]) => marker('role', t, `Seen: ${label} is ${text}`)),
    ),
  ]
}

/** @param {Element} pane @param {string} name */
function controlsIn(pane, name) {
  return /** @type {HTMLInputElement[]} */ ([...pane.querySelectorAll(`[name="${name}"]`)])
}

/** A search must find every line, so it turns folding off. @param {Element} pane */
function isFolding(pane) {
  return controlsIn(pane, 'fold')[0]?.checked === true && controlsIn(pane, 'text')[0]?.value.trim() === ''
}

/** Every word of the text must occur, and one that begins with `!` must not. @param {Element} pane */
function filterIn(pane) {
  const nodes = controlsIn(pane, 'node')
  const hidden = new Set(nodes.filter(({ checked }) => !checked).map(({ value }) => value))
  const least = logLevels.indexOf(controlsIn(pane, 'level')[0]?.value ?? '')
  const words = controlsIn(pane, 'text')[0]?.value.toLowerCase().match(/\S+/g) ?? []
  const folds = isFolding(pane)
  const onlyDifferences = controlsIn(pane, 'differences')[0]?.checked === true
  return (/** @type {ShownLine} */ { node, level, program, text, repeated, differs }) => {
    if (hidden.has(node) || logLevels.indexOf(level) < least || (folds && repeated)) return false
    if (onlyDifferences && !differs) return false
    const searched = words.length > 0 ? `${node} ${program}: ${text}`.toLowerCase() : ''
    return words.every(word => (/^!./.test(word) ? !searched.includes(word.slice(1)) : searched.includes(word)))
  }
}

/** @param {LogRow} row @param {{ nodes: string[], folds: boolean, scenario: Scenario }} context */
function itemOf(row, { nodes, folds, scenario }) {
  const time = textElement('time', '', (row.t / 1000).toFixed(3))
  time.title = sayClock(scenario, row.t)
  const item = document.createElement('li')
  if ('event' in row) {
    item.className = `marker is-${row.kind}`
    item.append(time, textElement('b', '', row.event))
    return item
  }
  const { node, level, program, text, repeats, differs } = row
  const tags = [differs, level !== 'info' && level, folds && repeats && `+${repeats.toLocaleString('en')} similar`]
  const message = textElement('span', 'message', '')
  message.append(
    ...tags.flatMap(tag => (tag ? [textElement(tag === differs ? 'mark' : 'i', '', tag), ' '] : [])),
    textElement('span', 'muted', `${program}: `),
    text,
  )
  item.className = `is-${level}${differs ? ` is-${differs}` : ''}`
  item.append(time, textElement('span', `node node${nodes.indexOf(node) % 6}`, node), message)
  return item
}

/** @param {string} name @param {string} className @param {string} text */
function textElement(name, className, text) {
  return Object.assign(document.createElement(name), { className, textContent: text })
}
