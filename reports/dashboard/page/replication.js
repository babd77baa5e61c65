// @ts-check
// Draws the direction of replication below the nodes: an arrow from each upstream to its standby.
import { element } from './dom.js'
import { say } from './words.js'

/** @import { Moment } from './tape.js' */

/**
 * What the node replicates from: null if it has no known upstream, undefined if it does not say.
 * @param {Moment} moment @param {string} node
 */
export function upstreamNow(moment, node) {
  // A product may name the upstream together with the node's role.
  const word =
    moment.things.get(`replication ${node}`)?.words[0] ??
    moment.things.get(`node ${node}`)?.words.find(({ upstream }) => upstream !== undefined)
  if (!word || word.style === 'down' || moment.isAway(node)) return undefined
  // A standby names its upstream until it notices that it is gone.
  return moment.isAway(word.upstream) ? undefined : (word.upstream ?? null)
}

/**
 * Arrows from the same node share a line. An upstream that is not a node is an endpoint, which leads to the primary.
 * @param {{ name: string, style: string, upstream: string | null | undefined }[]} nodes
 * @param {(index: number) => number} middle a node's position, in percent
 */
export function replicationArrows(nodes, middle) {
  const primary = nodes.findIndex(({ style }) => style === 'active')
  const links = nodes.flatMap(({ upstream }, to) => {
    const named = nodes.findIndex(({ name }) => name === upstream)
    const from = named < 0 ? primary : named
    return typeof upstream === 'string' && from >= 0 ? [{ from, to }] : []
  })
  const lines = [...new Set(links.map(({ from }) => from))].map(source =>
    element('div', ...links.filter(({ from }) => from === source).map(({ to }) => arrow(middle(source), middle(to)))),
  )
  const warnings = nodes.flatMap(({ style, upstream }, index) => {
    if (style !== 'standby' || upstream !== null) return []
    const warning = element('b', say('not-replicating'))
    warning.style.left = `${middle(index)}%`
    return [warning]
  })
  return element(
    'div.replication',
    ...lines,
    warnings.length > 0 ? element('div', ...warnings) : element('p', lines.length > 0 ? say('replication') : ''),
  )
}

/** @param {number} from @param {number} to */
function arrow(from, to) {
  const line = element(to < from ? 'span.leftward' : 'span')
  line.style.left = `${Math.min(from, to)}%`
  line.style.width = `${Math.abs(to - from)}%`
  return line
}
