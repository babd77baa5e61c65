// @ts-check
// Draws the cluster: clients at the top, then the endpoints with their pulse, the nodes, and the network between them.
import { element, redraw, svg, unbroken } from './dom.js'
import { replicationArrows, upstreamNow } from './replication.js'
import { say } from './words.js'

/** @import { ThingChange } from '../change.ts' */
/** @import { Moment } from './tape.js' */

/** The time span of the pulse, in ms. */
const pulseMs = 20_000
const badFirst = ['bad', 'down', 'warning', 'active', 'standby', 'good']

/** @param {HTMLElement} place @param {Moment} moment */
export function drawCluster(place, moment) {
  const doors = moment.about('door').map(door => endpointNow(moment, door))
  const moving = doors.filter(({ node }) => node === undefined)
  // The primary is not serving while no endpoint responds.
  const answers = moving.length === 0 || moving.some(({ silent }) => !silent)
  const nodes = (moment.run?.nodes ?? []).map(node => ({ ...nodeNow(moment, node), answers }))
  const own = nodes.map(({ name }) => doors.find(({ node }) => node === name))
  // The drawing already shows which node is primary.
  const facts = moment
    .about('cluster')
    .filter(({ words }) => words.every(({ holder }) => holder === undefined))
    .map(fact => ({ name: fact.name, ...weightiest(fact) }))
  redraw(place, { nodes, doors, facts }, () => {
    if (nodes.length === 0) return []
    const primaryAt = nodes.findIndex(({ name }) => name === (moment.holder ?? onlyPrimary(nodes)))
    const drawing = element(
      'div.drawing',
      element('p.clients', say('clients')),
      ...(moving.length > 0
        ? [
            row('doors', moving.map(endpointCard)),
            links(
              moving.map(({ silent }, index) => ({
                from: middle(index, moving.length),
                to: primaryAt < 0 ? undefined : middle(primaryAt, nodes.length),
                cut: silent,
              })),
            ),
          ]
        : []),
      ...(own.some(door => door !== undefined)
        ? [
            row(
              'doors',
              own.map(door => (door ? endpointCard(door) : element('div'))),
            ),
            links(
              own.flatMap((door, index) =>
                door ? { from: middle(index, own.length), to: middle(index, own.length), cut: door.silent } : [],
              ),
            ),
          ]
        : []),
      row('nodes', nodes.map(nodeCard)),
      network(nodes),
      replicationArrows(nodes, index => middle(index, nodes.length)),
      element(
        'ul.facts',
        ...facts.map(({ name, style, text }) => element(`li.${style}`, `${name}: `, element('b', text))),
      ),
    )
    drawing.style.setProperty('--columns', String(Math.max(nodes.length, moving.length)))
    return [drawing]
  })
  for (const trace of place.querySelectorAll('svg.pulse')) beat(/** @type {SVGElement} */ (trace), moment)
}

/** For endpoints whose answers name no node. @param {ReturnType<typeof nodeNow>[]} nodes */
function onlyPrimary(nodes) {
  const primaries = nodes.filter(({ style, effect }) => style === 'active' && (!effect || ableStill.includes(effect)))
  return primaries.length === 1 ? primaries[0]?.name : undefined
}

/** @param {string} kind @param {HTMLElement[]} cards */
const row = (kind, cards) => element(`div.row.${kind}`, ...cards)

/** @param {Pick<ThingChange, 'words'> | undefined} thing */
function weightiest(thing) {
  const [first] = (thing?.words ?? []).toSorted((a, b) => badFirst.indexOf(a.style) - badFirst.indexOf(b.style))
  return { style: first?.style ?? 'unknown', text: first?.text ?? '' }
}

/** @param {Moment} moment @param {{ name: string, address: string }} node */
function nodeNow(moment, { name, address }) {
  const hit = [...moment.faults.values()].filter(fault => fault.node === name && fault.phase !== 'proven-healed')
  const { effect } = hit.find(one => one.effect !== 'unharmed') ?? hit[0] ?? {}
  const { style, text } = weightiest(moment.things.get(`node ${name}`))
  return {
    name,
    address,
    effect: hit.length > 0 ? (effect ?? 'hurt') : undefined,
    holds: moment.holder === name,
    upstream: upstreamNow(moment, name),
    style,
    text,
  }
}

/** @param {Moment} moment @param {ThingChange} door */
function endpointNow(moment, door) {
  return {
    name: door.name,
    node: door.node,
    text: weightiest(door).text,
    silent: door.silentT !== undefined,
    stalled: moment.stalledT !== undefined,
    excused: moment.isAway(door.node),
  }
}

/** @param {number} index @param {number} count */
const middle = (index, count) => (count === 0 || index < 0 ? 50 : ((index + 0.5) / count) * 100)

/** The phrase for each effect of a fault on its node. */
const effectWords = /** @type {const} */ ({
  off: 'no-power',
  frozen: 'frozen',
  'cut-off': 'cut-off',
  'cut-apart': 'cut-off-from-others',
  blips: 'cut-off-for-moments',
  stopped: 'stopped',
  upgraded: 'being-upgraded',
  restarted: 'broken-restarts',
  hurt: 'hurt',
  'redundancy-lost': 'hurt',
  unharmed: 'at-work',
})

/** With these effects a node still runs, so its own reported state is shown. */
const ableStill = ['hurt', 'redundancy-lost', 'unharmed', 'cut-apart', 'restarted']

/** @param {ReturnType<typeof nodeNow> & { answers: boolean }} node */
function nodeCard({ name, address, effect, holds, answers, style, text }) {
  const able = effect === undefined || ableStill.includes(effect)
  const serves = holds && answers
  const state = able ? (serves ? say('serves') : text) : say(effectWords[effect])
  const more = able && effect !== undefined ? say(effectWords[effect]) : serves && able && text !== '' ? text : address
  const card = element(
    'article.node',
    element('h3', name),
    element(state.length > 14 ? 'p.state.long' : 'p.state', unbroken(state)),
    element('p.more', more),
  )
  card.classList.add(
    able ? style : 'away',
    ...(effect === undefined ? [] : ['hit', `hit-${effect}`]),
    ...(serves && able ? ['holds'] : []),
  )
  return card
}

/** @param {ReturnType<typeof endpointNow>} door */
function endpointCard({ name, silent, stalled, excused, text }) {
  const pulse = svg(
    'svg',
    { class: 'pulse', viewBox: '0 0 200 40', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    svg('path', { class: 'alive' }),
    svg('path', { class: 'flat' }),
  )
  pulse.dataset.door = name
  const state = silent ? say('no-answer') : stalled ? say('writes-stall') : text
  const card = element('article.door', element('h3', name), pulse, element('p.state', state))
  card.classList.add(silent ? (excused ? 'excused' : 'silent') : stalled ? 'stalled' : 'answers')
  return card
}

/**
 * A line ends halfway if the primary is unknown.
 * @param {{ from: number, to: number | undefined, cut: boolean }[]} lines
 */
function links(lines) {
  return svg(
    'svg',
    { class: 'links', viewBox: '0 0 100 10', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    ...lines.map(({ from, to, cut }) =>
      svg('path', {
        d: to === undefined ? `M${from} 0 V5` : `M${from} 0 C${from} 6 ${to} 4 ${to} 10`,
        class: cut ? 'cut' : to === undefined ? 'unknown' : 'whole',
      }),
    ),
  )
}

/** @param {{ effect: string | undefined }[]} nodes */
function network(nodes) {
  const apart = nodes.map(({ effect }) => ['cut-off', 'cut-apart', 'blips'].includes(effect ?? ''))
  const at = nodes.map((_, index) => middle(index, nodes.length))
  const drawing = svg(
    'svg',
    { viewBox: '0 0 100 10', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    svg('path', { d: `M${at[0]} 7 H${at.at(-1)}`, class: 'whole' }),
    ...at.map((x, index) => svg('path', { d: `M${x} 0 V7`, class: apart[index] ? 'cut' : 'whole' })),
  )
  const marks = at.flatMap((x, index) => {
    if (!apart[index]) return []
    const mark = element('b.mark', '✕')
    mark.style.left = `${x}%`
    return [mark]
  })
  return element('div.network', /** @type {any} */ (drawing), ...marks)
}

/**
 * Draws a beat for each second in which the endpoint responded, and a flat line otherwise.
 * @param {SVGElement} trace @param {Moment} moment
 */
function beat(trace, moment) {
  const pulse = moment.pulses.get(trace.dataset.door ?? '') ?? []
  const nowT = moment.nowT
  const x = (/** @type {number} */ t) => ((t - nowT + pulseMs) / pulseMs) * 200
  const silentAt = (/** @type {number} */ t) => pulse.findLast(change => change.t <= t)?.silent
  let alive = ''
  let flat = ''
  const edges = [nowT - pulseMs, ...pulse.map(({ t }) => t).filter(t => t > nowT - pulseMs && t < nowT), nowT]
  edges.slice(1).forEach((to, index) => {
    const from = edges[index] ?? to
    const silent = silentAt(from)
    if (silent === undefined) return
    if (silent) {
      flat += `M${x(from).toFixed(1)} 28H${x(to).toFixed(1)}`
      return
    }
    alive += `M${x(from).toFixed(1)} 28`
    for (let second = Math.ceil(from / 1000) * 1000; second < to - 300; second += 1000) {
      const at = x(second)
      alive += `H${at.toFixed(1)}l1 -4l1 4l1.5 -22l1.5 30l1 -8`
    }
    alive += `H${x(to).toFixed(1)}`
  })
  trace.querySelector('.alive')?.setAttribute('d', alive)
  trace.querySelector('.flat')?.setAttribute('d', flat)
}
