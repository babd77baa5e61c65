// @ts-check
// Draws the three results of the last screen: the outage, the data loss and split brain.
import { element, redraw } from './dom.js'
import { markOf } from './story.js'
import { say, sayCount, sayMs } from './words.js'

/** @import { EndChange } from '../change.ts' */
/** @import { Moment } from './tape.js' */

/** @typedef {{ name: string, value: string, more?: string, result: EndChange['splitBrain'] }} KeyResult */

/** @param {HTMLElement} place @param {Moment} moment @param {(end: EndChange) => void} showAll */
export function drawKeyResults(place, { end }, showAll) {
  place.hidden = end === undefined
  if (!end) return
  redraw(place, end, () => [
    ...keyResults(end).map(({ name, value, more = '', result }) =>
      element(
        `article.${result}`,
        element('h2', name),
        element('p.value', result === 'none' ? undefined : element('b.mark', markOf(result)), value),
        element('p', more),
      ),
    ),
    Object.assign(element('button', say('all-results')), { onclick: () => showAll(end) }),
  ])
}

/** @param {EndChange} end @returns {KeyResult[]} */
export function keyResults({ outage, data, splitBrain }) {
  return [
    { name: say('outage'), ...(outage ? outageResult(outage) : notChecked()) },
    { name: say('data-loss'), ...(data ? dataResult(data) : notChecked()) },
    { name: say('split-brain'), value: say(splitBrainWords[splitBrain]), result: splitBrain },
  ]
}

const splitBrainWords = /** @type {const} */ ({
  pass: 'none-found',
  fail: 'found',
  unknown: 'not-known',
  none: 'not-checked',
})

/** @returns {Omit<KeyResult, 'name'>} */
function notChecked() {
  return { value: say('not-checked'), result: 'none' }
}

/** @param {NonNullable<EndChange['outage']>} outage */
function outageResult({ ms, limitMs, result }) {
  const more =
    limitMs === undefined
      ? say('no-limit')
      : say(ms > limitMs ? 'longer-than-allowed' : 'allowed', { limit: sayMs(limitMs, 0) })
  return { value: ms === 0 ? say('none-found') : sayMs(ms), more, result }
}

/** @param {NonNullable<EndChange['data']>} data */
function dataResult({ acknowledged, lost, ms, limitMs, result }) {
  if (lost === null) return { value: say('not-known'), result }
  const counted = say('writes-lost', { lost: sayCount(lost), all: sayCount(acknowledged) })
  if (lost === 0 || limitMs === 0 || ms === undefined)
    return { value: say(lost === 0 ? 'none-found' : 'found'), more: counted, result }
  return { value: sayMs(ms), more: `${counted}; ${say('allowed', { limit: sayMs(limitMs, 0) })}`, result }
}
