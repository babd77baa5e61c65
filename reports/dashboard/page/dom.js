// @ts-check
// DOM helpers. None of them takes markup, so output from a node is always shown as text.

/** @template {HTMLElement} [E=HTMLElement] @param {string} id */
export function byId(id) {
  return /** @type {E} */ (document.getElementById(id))
}

/**
 * `element('p.muted', 'text', child)`
 * @param {string} kind @param {...(Node | string | undefined)} children
 */
export function element(kind, ...children) {
  const [tag = 'div', ...classes] = kind.split('.')
  const made = document.createElement(tag)
  made.className = classes.join(' ')
  made.append(...children.filter(child => child !== undefined))
  return made
}

/** Lines break between words, and not inside a node's name. @param {string} text */
export const unbroken = text => text.replaceAll('-', '-\u2060')

/**
 * Changes the page only if the text differs, which spares screen readers and the CPU.
 * @param {Element} place @param {string} text
 */
export function write(place, text) {
  if (place.textContent !== text) place.textContent = text
}

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap()

/**
 * Redraws an element if its data has changed, and returns whether it did.
 * @param {Element} place @param {unknown} from @param {() => (Node | string)[]} draw
 */
export function redraw(place, from, draw) {
  const key = JSON.stringify(from)
  if (drawn.get(place) === key) return false
  drawn.set(place, key)
  place.replaceChildren(...draw())
  return true
}

/** A bar ends a little beyond its limit, so that one can see by how much that was exceeded. */
const barOfLimit = 1.25

/** @param {HTMLElement} bar with its length and the mark of its limit @param {number} ms @param {number} limitMs */
export function fillBar(bar, ms, limitMs) {
  const [length, limit] = /** @type {HTMLElement[]} */ ([...bar.children])
  if (length) length.style.width = `${Math.min(100, (ms / limitMs / barOfLimit) * 100)}%`
  if (limit) limit.style.left = `${100 / barOfLimit}%`
  return bar
}

const svgSpace = 'http://www.w3.org/2000/svg'

/** @param {string} tag @param {Record<string, string | number>} attributes @param {...Node} children */
export function svg(tag, attributes, ...children) {
  const made = document.createElementNS(svgSpace, tag)
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value))
  made.append(...children)
  return made
}
