// @ts-check
// Lists the results: of the checks between two scenarios, and of a test plan's cases on the last screen.
import { open } from './dialogs.js'
import { byId, element, redraw } from './dom.js'
import { endings, markOf } from './story.js'
import { say, sayAttested } from './words.js'

/** @import { CaseLine } from '../change.ts' */
/** @import { Moment } from './tape.js' */

/** @param {Moment} moment */
export function drawResult({ scenario, verdicts, end }) {
  const place = byId('result')
  const cases = end?.plan?.cases
  place.hidden = end ? !cases : scenario?.phase !== 'end' || verdicts.length === 0
  byId('cluster').hidden = !place.hidden
  const draw = () => (cases ? [element('ul.cases', ...cases.map(caseLine))] : checkLists(verdicts))
  if (!place.hidden && redraw(place, cases ?? verdicts, draw)) fit(place)
}

/**
 * The steps of a test plan, the scenarios if there are several, otherwise the checks.
 * @param {import('../change.ts').EndChange} end @param {Moment['verdicts']} verdicts
 */
export function showAllResults({ scenarios, plan }, verdicts) {
  if (plan) {
    const cases = plan.cases.map(one => element('ul.cases', caseLine(one), ...one.steps.map(stepLine)))
    open(plan.title, element('div.results', ...cases))
    return
  }
  const lines = scenarios.map(({ title, ending, why }) =>
    line(ending, title, ending === 'pass' ? '' : ending === 'fail' ? why : `${say(endings[ending])}: ${why}`),
  )
  const lists = lines.length > 1 || verdicts.length === 0 ? [list(lines)] : checkLists(verdicts)
  open(say('all-results'), element('div.results', ...lists))
}

/** @param {CaseLine} planned */
function caseLine({ name, result, attested, reasons }) {
  return plannedLine(result, attested ? `${name} (${say('attested')})` : name, reasons.slice(0, 1))
}

/** @param {CaseLine['steps'][number]} step */
function stepLine(step) {
  const { name, result, expected, observed } = step
  const item = plannedLine(result, sayAttested(name, step), [
    ...(expected.length > 0 ? [say('step-expected', { text: expected.join('; ') })] : []),
    ...(observed.length > 0 ? [say('step-observed', { text: observed.join('; ') })] : []),
  ])
  item.classList.add('numbered')
  return item
}

/** @param {CaseLine['result']} result @param {string} name @param {string[]} more */
function plannedLine(result, name, more) {
  if (result !== 'not run' && result !== 'not applicable') return line(result, name, more.join('\n'))
  return line('none', `${name} (${say(result === 'not run' ? 'not-run' : 'not-applicable')})`, more.join('\n'))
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
