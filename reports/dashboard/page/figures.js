// @ts-check
// Draws the figures beside the cluster: the outage timer, and the counts of client writes.
import { byId, element, fillBar, redraw, write } from './dom.js'
import { say, sayCount, sayMs } from './words.js'

/** @import { Moment } from './tape.js' */

/**
 * The current outage, or else the last one; after the scenario, the longest. Not every interruption counts: a cluster
 * without quorum is not expected to serve.
 * @param {Moment} moment
 * @returns {{ state: string, ms: number, countedFrom?: string, limitMs?: number }}
 */
export function outageNow({ nowT: t, outages, faults, silentEndpoints, silenceCounts, scenario, stalledT }) {
  const counted = [...outages.values()].filter(({ id, fromT, ms }) => faults.has(id) && fromT <= t && ms > 0)
  const lasting = counted.find(({ toT }) => toT === undefined || toT > t)
  if (stalledT !== undefined && silentEndpoints.length === 0)
    return { ...lasting, state: 'stalled', ms: t - (lasting?.fromT ?? stalledT) }
  if (lasting) return { ...lasting, state: 'lasts', ms: t - lasting.fromT }
  if (silentEndpoints.length > 0) {
    const ms = t - Math.min(...silentEndpoints.map(({ silentT = t }) => silentT))
    if (!silenceCounts) return { state: 'uncounted', ms: Math.max(0, ms) }
    return { state: 'lasts', ms: Math.max(0, ms), limitMs: scenario?.limitMs }
  }
  const isOver = scenario?.phase === 'end'
  const shown = counted.toSorted((a, b) => (isOver ? a.ms - b.ms : a.fromT - b.fromT)).at(-1)
  if (!shown) return { state: 'none', ms: 0 }
  return { ...shown, state: isOver ? 'longest' : 'past' }
}

const names = /** @type {const} */ ({
  lasts: 'no-service',
  stalled: 'no-write-acknowledged',
  uncounted: 'no-answer-for',
  past: 'last-time-without-service',
  longest: 'longest-time-without-service',
  none: 'service',
})

/** @param {Moment} moment */
export function drawOutage(moment) {
  const { state, ms, countedFrom, limitMs } = outageNow(moment)
  const over = limitMs !== undefined && ms > limitMs
  const watched = moment.about('door').length > 0
  byId('outage').className = !watched ? 'uncounted' : over ? `${state} over` : state
  write(byId('outage-name'), say(names[/** @type {keyof typeof names} */ (state)]))
  const isMeasured = state === 'past' || state === 'longest'
  write(byId('outage-length'), state !== 'none' ? sayMs(ms, isMeasured ? 2 : 1) : watched ? say('answers') : '–')
  write(
    byId('outage-limit'),
    state === 'uncounted'
      ? say('this-does-not-count-no-service')
      : limitMs === undefined
        ? ''
        : say(over ? 'longer-than-allowed' : 'allowed', { limit: sayMs(limitMs, 0) }),
  )
  write(byId('outage-from'), countedFrom === undefined ? '' : say('counted-from-when', { what: countedFrom }))
  const bar = byId('outage-bar')
  bar.hidden = limitMs === undefined
  fillBar(bar, ms, limitMs ?? 1)
}

/** @param {Moment} moment */
export function drawMade({ made }) {
  redraw(byId('made'), [...made.values()], () =>
    [...made.values()].map(({ thing, acknowledged, refused, unknown, lost, dataLoss }) =>
      element(
        'div.tally',
        element('h2', say('label-and-value', { what: say('made-by-clients'), more: thing })),
        element(
          'dl',
          counted('acknowledged', acknowledged),
          counted('refused', refused),
          counted('unknown', unknown),
          lost === undefined ? undefined : counted('lost', lost, dataLoss?.accepted),
        ),
        dataLoss &&
          element(
            'p.data-loss',
            say('data-loss-and-limit', { time: sayMs(dataLoss.ms), limit: sayMs(dataLoss.limitMs, 0) }),
          ),
      ),
    ),
  )
}

/** @param {'acknowledged' | 'refused' | 'unknown' | 'lost'} what @param {number} count */
function counted(what, count, isAccepted = false) {
  const pair = element('div', element('dt', say(what)), element('dd', sayCount(count)))
  if (what === 'lost') pair.className = count === 0 ? 'kept' : isAccepted ? 'accepted' : 'lost'
  return pair
}
