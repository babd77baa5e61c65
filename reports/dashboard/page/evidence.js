// @ts-check
// Draws the product's latest console output and screenshot at the time shown.
import { get } from './connection.js'
import { open } from './dialogs.js'
import { byId, element, write } from './dom.js'
import { say, sayNumbered } from './words.js'

/** @import { EvidenceChange } from '../change.ts' */

/** @type {Partial<Record<EvidenceChange['kind'], string>>} */
const shown = {}

/** @param {EvidenceChange['kind']} kind @param {EvidenceChange | undefined} evidence */
export async function drawEvidence(kind, evidence) {
  if (shown[kind] === evidence?.path) return
  shown[kind] = evidence?.path
  const place = byId(kind === 'text' ? 'console' : 'picture')
  place.hidden = evidence === undefined
  if (!evidence) return
  const response = await get(`run/evidence?path=${encodeURIComponent(evidence.path)}`).catch(() => undefined)
  const content = kind === 'text' ? await response?.text() : await response?.blob()
  // Other evidence may have been requested in the meantime.
  if (shown[kind] !== evidence.path) return
  // If loading fails, do not leave the previous evidence in its place.
  place.hidden = content === undefined
  const { step, judgedLines = [] } = evidence
  const title = step ? sayNumbered(step, evidence.title) : evidence.title
  write(/** @type {Element} */ (place.querySelector('h2')), title)
  const button = /** @type {HTMLButtonElement} */ (place.querySelector('button'))
  button.ariaLabel = `${say('open')}: ${title}`
  if (typeof content === 'string') {
    const lines = content.trimEnd().split('\n')
    const draw = () =>
      lines.map((line, index) => element(judgedLines.includes(index + 1) ? 'mark' : 'span', `${line}\n`))
    // The panel has room for a few lines, so it shows only those that were judged.
    const judged = draw().filter(line => line.matches('mark'))
    place.querySelector('pre')?.replaceChildren(...(judged.length > 0 ? judged : [content.trim()]))
    button.onclick = () => open(title, element('pre', ...draw()))
  } else if (content) {
    const image = /** @type {HTMLImageElement} */ (place.querySelector('img'))
    URL.revokeObjectURL(image.src)
    image.src = URL.createObjectURL(content)
    image.alt = title
    button.onclick = () => open(title, image.cloneNode())
  }
}
