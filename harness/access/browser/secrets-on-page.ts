// Finds the secrets on a web page, so that they can be masked in screenshots and page text.
import type { Locator, Page } from 'playwright-core'
import { limited } from '../../time/deadline.ts'
import { fields, type Phrase } from './phrases.ts'
import { isSecret } from '../../text/secrets-in-text.ts'
import type { Seen } from './page-query.ts'
import { displayOf, type Display } from './display/display.ts'
import { elementOf } from './display/parts.ts'
import { maskerFor } from './display/secrets.ts'

export const scanTimeoutMs = 2000
/** The value beside such a label is a secret, whatever it looks like. */
const labels = { secret: /(?:\w+ )?secret/i, password: /pass ?word/i, token: /(?:\w+ )*token/i }

export async function secretsOn(page: Page, known?: Display): Promise<Locator[]> {
  using limit = limited(scanTimeoutMs)
  const display = known ?? (await displayOf(page, limit.signal))
  const masked = maskerFor(display)
  // What is masked in text, such as `Key: 7Q4M`, must not be readable in a screenshot.
  for (const { part } of display.pieces.filter(piece => masked(piece.text, piece) !== piece.text)) {
    await using element = await elementOf(part.around.find(({ isBlock }) => isBlock) ?? part)
    await element?.evaluate(secret => secret.setAttribute('data-haywire-secret', ''))
  }
  return page
    .frames()
    .filter(frame => frame.url() !== '')
    .map(frame => frame.locator('input[type=password], [data-haywire-secret]'))
}

/** The page's text, line by line, without secrets. Input fields are masked unless they hold an address or a number. */
export function wordsOf(seen: Seen): string {
  const hidden = secretWords(seen)
  const say = ({ role, name = '', text }: Phrase): string => {
    const isTyped = role === 'textbox' || role === 'searchbox'
    if (isTyped && text !== '' && (isLabelled(name) || !/^[\d.:/ ]+$|^[\w-]+(?:[.:][\w-]+)+$/.test(text))) return '…'
    return hidden.reduce((rest, word) => rest.replaceAll(word, '…'), text)
  }
  return seen
    .lines()
    .map(line => line.map(say).filter(Boolean).join('   '))
    .filter(Boolean)
    .join('\n')
}

function isLabelled(name: string): boolean {
  return Object.values(labels).some(label => label.test(name))
}

function secretWords(seen: Seen): string[] {
  const beside = Object.values(seen.values(labels)).flatMap(text => (text && !text.includes(' ') ? [text] : []))
  const texts = seen.phrases.flatMap(({ role, text }) =>
    fields.includes(role) ? [] : text.split(/\s+/).filter(isSecret),
  )
  return [...new Set([...texts, ...beside])]
}
