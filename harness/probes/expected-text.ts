// Whether an endpoint's answer has its `expect`, by the rules for any other text.
import { hasMarkup, htmlText, isHtml } from '../access/http/html-text.ts'
import { hasVersion, metaVersionsIn } from '../access/http/meta-versions.ts'
import type { EndpointExchange } from '../endpoints/endpoint.ts'
import { withoutMetricComments } from '../text/metric-comments.ts'
import { intention } from '../text/word-lists.ts'
import { affirms, spacedPattern, withoutDenials } from '../text/words.ts'
import { wrongValueIn } from './expected-values.ts'

/** By request, the longer word that had the expected text in its first good answer; null if it was a whole word. */
const completions = new Map<string, string | null>()

/**
 * An endpoint may expect a part of a word on purpose, such as `SSH-2` or `SQL`. If the first answer, which is that of
 * the healthy cluster, shows that, the same longer word counts from then on. `request` tells endpoints apart.
 */
export function hasExpectedText(answer: string, expected: string, request: string): boolean {
  if (expected.trim() === '') return answer.includes(expected)
  const text = withoutMetricComments(answer, [expected])
  const id = `${request}\n${expected}`
  const completion = affirms(text, expected) ? null : (completionIn(text, expected) ?? nameEndingIn(text, expected))
  if (completion === undefined) return false
  if (!completions.has(id)) completions.set(id, completion)
  return completion === null || completion === completions.get(id)
}

/** By request, whether its first good answer had the expected text only in its HTML code. */
const onlyInCode = new Map<string, boolean>()

/** A name such as `app-root` may be all that a scripted page offers. Its code counts if the healthy page needed that. */
export function hasExpectedBody(body: string, expected: string, request: string, contentType?: string): boolean {
  const id = `${request}\n${expected}`
  const isShown = hasExpectedText(searchedText(body, expected, contentType), expected, request)
  const mayBeInCode = onlyInCode.get(id) !== false && /[a-z][A-Z]|[a-z][-_./][a-z]|["{]/.test(expected)
  const isFound =
    isShown ||
    (mayBeInCode && hasExpectedText(body, expected, request)) ||
    (onlyInCode.get(id) !== false && hasVersion(expected) && affirms(metaVersionsIn(body), expected))
  if (isFound && !onlyInCode.has(id)) onlyInCode.set(id, !isShown)
  return isFound
}

let lastPage = { body: '', text: '' }

/** The text that a response displays. */
export function searchedText(body: string, expected: string, contentType: string | undefined): string {
  if (expected === '' || hasMarkup(expected)) return body
  if (!isHtml(body, contentType)) return withoutMetricComments(body, [expected])
  if (lastPage.body !== body) {
    const { text, unchecked } = htmlText(body)
    lastPage = { body, text: unchecked.reduce((rest, piece) => rest.replaceAll(piece, ' _ '), text) }
  }
  return lastPage.text
}

/** Bytes are compared if `expect` is in hex, or if the protocol is binary and so has no words. */
export function hasExpectedReply(
  reply: Buffer,
  { sendHex = '', expectHex = '', expectsText, exact }: Omit<EndpointExchange, 'over' | 'everyMs'>,
): boolean {
  const [text, expected] = [reply.toString(), Buffer.from(expectHex, 'hex')]
  if (wrongValueIn({ text }, exact) !== undefined) return false
  const isBinary = /[^\P{Cc}\t\r\n]|\uFFFD/u.test(text)
  if (!expectsText || isBinary) return reply.includes(expected)
  // A line end in `expect` says that the whole line must have arrived.
  if (expected.includes('\n') && !reply.includes(expected)) return false
  return hasExpectedText(text.replaceAll('\r', ' '), expected.toString().replaceAll('\r', ' '), sendHex)
}

/** A longer number is another number. */
function completionIn(text: string, expected: string): string | undefined {
  const start = String.raw`(?<![\p{L}\d]|\d\.|(?:[Nn][Oo][NnTt]?|[Uu][Nn])[-_])`
  const end = /\p{L}\S*$/u.test(expected) ? String.raw`(?!(?<=\d)\d)` : String.raw`(?!\.?\d)`
  return new RegExp(`${start}${spacedPattern(expected)}${end}(\\p{L}*)`, 'u').exec(withoutDenials(text, expected))?.[1]
}

/**
 * A name whose last part is the expected text, as in `PostgreSQL`. The part before it must not deny it, as in
 * `NodeNotReady`. If that part is short, as in `InActive`, it may do so unless the text is an abbreviation.
 */
function nameEndingIn(text: string, expected: string): string | undefined {
  const length = /^\p{Lu}{2,3}$/u.test(expected) ? '{1,40}' : '{4,40}'
  const names = new RegExp(
    String.raw`(?<!\p{L})\p{L}${length}(?<=\p{Ll})(?=\p{Lu})${spacedPattern(expected)}(?!\p{L})`,
    'gu',
  )
  return text.match(names)?.find(name => {
    const words = name.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    return affirms(text, name) && affirms(words, expected) && !new RegExp(intention, 'i').test(words)
  })
}
