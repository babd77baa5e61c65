// Writes a remembered value into the body of a request, as the body's format demands.
import { NotSent, useCommand, type Destination } from './not-sent.ts'
import { endsInString, isJson } from './origin.ts'
import { inQuery } from './url.ts'

/** A value that is the whole body, or a part of one in an unknown format, stays as it is. */
export function inBody(value: string, at: Destination, contentType = ''): string {
  const { before, after } = at
  if ((before + after).trim() === '') return value
  if (/json/i.test(contentType) || /^\s*[[{]/.test(before)) return inJson(value, at)
  if (/xml/i.test(contentType) || /^\s*</.test(before)) return inXml(value, at)
  const isForm = contentType === '' ? /^[^\s=&]+=\S*$/.test(before) : /urlencoded/i.test(contentType)
  return isForm ? inQuery(value, at) : value
}

function inJson(value: string, at: Destination): string {
  if (endsInString(at.before)) return inJsonString(value, at)
  if (/^[\w.:+-]+$/.test(value) || isJson(`[${value}]`) || isJson(`{${value}}`)) return value
  throw new NotSent(at, 'is not JSON. If it is a text, put the placeholder in double quotes')
}

/** `extract` leaves the escapes of a JSON response in the value. But `C:\new` only looks as if it had one. */
function inJsonString(value: string, at: Destination): string {
  if (!isJson(`"${value}"`)) return JSON.stringify(value).slice(1, -1)
  if (at.isAction && !at.origin.isJsonText && value.replaceAll(/\\["/u]/g, '').includes('\\'))
    throw new NotSent(at, `has a backslash, so it may be escaped already; ${useCommand}`)
  return value
}

/** Whole elements stay elements, and an entity that `extract` has left in the value stays one. */
function inXml(value: string, { before }: Destination): string {
  if (before.lastIndexOf('<![CDATA[') > before.lastIndexOf(']]>')) return value.replaceAll(']]>', ']]]]><![CDATA[>')
  if (/>\s*$/.test(before) && /^\s*<\w.*(?:<\/[\w:.-]+>|\/>)\s*$/s.test(value)) return value
  return value.replaceAll(/[<>"']|&(?!(?:amp|lt|gt|quot|apos|#\d+|#x[\da-f]+);)/gi, sign => `&#${sign.charCodeAt(0)};`)
}
