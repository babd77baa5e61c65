// Finds the secrets on a web page, so that they can be masked in screenshots and page text.
import type { Locator, Page } from 'playwright-core'
import { limited } from '../../time/deadline.ts'
import { fields, phrasesOn, type Phrase } from './phrases.ts'
import { isSecret, withoutSecrets } from '../../text/secrets-in-text.ts'
import { Seen } from './page-query.ts'

const scanTimeoutMs = 2000
/** The value beside such a label is a secret, whatever it looks like. */
const labels = { secret: /(?:\w+ )?secret/i, password: /pass ?word/i, token: /(?:\w+ )*token/i }

export async function secretsOn(page: Page): Promise<Locator[]> {
  using limit = limited(scanTimeoutMs)
  const seen = new Seen(await phrasesOn(page, { signal: limit.signal, timeout: scanTimeoutMs }))
  const typed = seen.phrases.filter(({ role }) => fields.includes(role))
  return [
    page.locator('input[type=password]'),
    ...secretWords(seen).map(text => page.getByText(text)),
    // What is masked in text, such as `Key: 7Q4M`, must not be readable in a screenshot.
    ...seen.phrases.flatMap(({ text }) => (withoutSecrets(text) === text ? [] : [page.getByText(text)])),
    ...typed.flatMap(({ text, ref }) => (ref !== undefined && isSecret(text) ? [page.locator(`aria-ref=${ref}`)] : [])),
  ]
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
