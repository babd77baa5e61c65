// Fills in the URL, the body and the headers of a request.
import { headerValue } from '../../target/keys/http.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { rememberedIn, type Slot } from '../../text/variables.ts'
import type { Source } from '../keys.ts'
import { filledIn, urlAt, type Place } from '../placeholders.ts'
import { inBody } from './body.ts'
import { NotSent, type Destination } from './not-sent.ts'
import { originAt } from './origin.ts'
import { inUrl } from './url.ts'

/** Throws `NotSent`. A check may change something too, if its method does. */
export function requestAt(
  { url, page, body, headers = {}, method = body === undefined ? 'GET' : 'POST' }: Source,
  place: Place,
  acts = false,
): Pick<Source, 'body' | 'headers'> & { url: string } {
  const isAction = acts || ['PUT', 'PATCH', 'DELETE'].includes(method)
  const [, type] = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type') ?? []
  const at = (slot: Slot): Destination => ({ ...slot, isAction, origin: originAt(place, slot) })
  const inThisBody = (value: string, slot: Slot): string =>
    slot.isRemembered ? inBody(value, at(slot), typeof type === 'string' ? type : '') : value
  return {
    url: urlAt(url ?? page ?? '', place, (value, slot) => inUrl(value, at(slot))),
    body: typeof body === 'string' ? filledIn(body, place, inThisBody) : body,
    headers: Object.fromEntries(
      Object.entries(headers).map(([name, text]) => [
        name,
        typeof text === 'string' ? filledIn(text, place, inHeader) : text,
      ]),
    ),
  }
}

/** The remembered values that may log this source in: in a header, which may have any name, or after a secret's label. */
export function tokensIn(source: Source): string[] {
  const inHeaders = Object.entries(source.headers ?? {}).flatMap(([name, text]) =>
    typeof text === 'string' && !describesRequest.test(name) ? rememberedIn(text) : [],
  )
  const labelled = [source.url, source.page, source.body, source.command, source.clientCommand].flatMap(text =>
    typeof text === 'string'
      ? rememberedIn(text).filter(name => !rememberedIn(withoutSecrets(text)).includes(name))
      : [],
  )
  return [...inHeaders, ...labelled]
}

/** The standard headers that never carry a login (RFC 9110). */
const describesRequest = /^(?:host|origin|referer|range|user-agent|accept(?:-.+)?|content-.+|if-.+)$/i

function inHeader(value: string, slot: Slot): string {
  if (!headerValue.test(value)) throw new NotSent(slot, 'is not one line of ASCII text, as a header must be')
  if (value.includes(';') && slot.before.endsWith('='))
    throw new NotSent(slot, 'has a `;`, which would begin another cookie or parameter of the header')
  return value.trim()
}
