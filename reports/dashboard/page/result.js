// @ts-check
// Lists the result of each check, failures first: between two scenarios, and on request on the last screen.
import { open } from './dialogs.js'
import { byId, element, redraw } from './dom.js'
import { endings, markOf } from './story.js'
import { say } from './words.js'

/** @import { Moment } from './tape.js' */

/** @param {Moment} moment */
export function drawResult({ scenario, verdicts, end }) {
  const place = byId('result')
  place.hidden = end !== undefined || scenario?.phase !== 'end' || verdicts.length === 0
  byId('cluster').hidden = !place.hidden
  if (!place.hidden && redraw(place, verdicts, () => checkLists(verdicts))) fit(place)
}

/**
 * The scenarios if there are several, otherwise the checks.
 * @param {import('../change.ts').EndChange} end @param {Moment['verdicts']} verdicts
 */
export function showAllResults({ scenarios }, verdicts) {
  const lines = scenarios.map(({ title, ending, why }) =>
    line(ending, title, ending === 'pass' ? '' : ending === 'fail' ? why : `${say(endings[ending])}: ${why}`),
  )
  const lists = lines.length > 1 || verdicts.length === 0 ? [list(lines)] : checkLists(verdicts)
  open(say('all-results'), element('div.results', ...lists))
}

/** Picks the largest font size at which everything fits, down to a readable minimum. @param {HTMLElement} place */
function fit(place) {
  for (let percent = 115; percent >= 80; percent -= 5) {
    place.style.fontSize = `${percent / 100}rem`
    place.classList.toggle('full', percent === 80)
    if (place.scrollHeight <= place.clientHeight) return
  }
}

/** @param {Moment['verdicts']} verdicts */
function checkLists(verdicts) {
  const of = (/** @type {string} */ outcome) =>
    verdicts.filter(({ verdict, undecided }) => verdict === outcome && undecided === undefined)
  const wrong = [...of('fail'), ...of('unknown')].map(one => checkLine(one, `${one.displayId}: ${one.why}`))
  const open = verdicts.filter(({ undecided }) => undecided !== undefined)
  return [
    list(wrong),
    list(of('pass').map(one => checkLine(one))),
    ...(open.length === 0
      ? []
      : [element('h2', say('not-decided-as-scenario-ended-early')), list(open.map(one => checkLine(one)))]),
  ]
}

/** The full statement is the tooltip. @param {Moment['verdicts'][number]} verdict @param {string} [why] */
function checkLine({ verdict, title, statement }, why) {
  return Object.assign(line(verdict, title, why), { title: statement })
}

/** @param {Node[]} lines */
const list = lines => element('ul', ...lines)

/** @param {string} kind @param {string} text @param {string} [why] */
function line(kind, text, why = '') {
  const item = element(
    `li.${kind}`,
    element('b.mark', markOf(kind)),
    element('div', element('p', text), why === '' ? undefined : element('p.why', why)),
  )
  if (why !== '') item.classList.add('told')
  return item
}
