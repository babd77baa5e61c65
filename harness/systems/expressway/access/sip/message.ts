// Parses and writes the subset of SIP (RFC 3261) that a SIP endpoint needs. The maintained libraries, SIP.js and JsSIP,
// do not fit: they are made for browsers, speak SIP only over WebSockets, and do not retransmit over UDP.

export interface SipRequest {
  method: string
  uri: string
  headers: readonly Header[]
  body?: string
}

export interface SipResponse {
  status: number
  reason: string
  headers: readonly Header[]
  body?: string
}

export type SipMessage = SipRequest | SipResponse
export type Header = readonly [name: string, value: string]

class NotSip extends Error {
  override name = 'NotSip'
}

export function written(message: SipMessage): string {
  const { headers, body = '' } = message
  return [
    'method' in message
      ? `${message.method} ${message.uri} SIP/2.0`
      : `SIP/2.0 ${message.status} ${message.reason}`.trimEnd(),
    ...headers.map(([name, value]) => `${name}: ${value}`),
    `Content-Length: ${Buffer.byteLength(body)}`,
    '',
    body,
  ].join('\r\n')
}

/**
 * The first message in a stream and the bytes after it; undefined while it is incomplete. Leading empty lines are
 * keep-alives.
 */
export function firstIn(stream: Buffer): { message: SipMessage; rest: Buffer } | undefined {
  const from = stream.findIndex(byte => byte !== 13 && byte !== 10)
  const headEnds = from === -1 ? -1 : stream.indexOf('\r\n\r\n', from)
  if (headEnds === -1) return undefined
  const head = headOf(stream.toString('utf8', from, headEnds))
  const ends = headEnds + 4 + Number(valueOf(head, 'content-length') ?? 0)
  if (stream.length < ends) return undefined
  return { message: { ...head, body: stream.toString('utf8', headEnds + 4, ends) }, rest: stream.subarray(ends) }
}

function headOf(text: string): SipMessage {
  // A line that starts with whitespace continues the previous one.
  const [first = '', ...lines] = text.replaceAll(/\r\n[ \t]+/g, ' ').split('\r\n')
  const headers = lines.map((line): Header => {
    const [, name, value] = /^([^\s:]+)\s*:\s*(.*?)\s*$/.exec(line) ?? []
    if (name === undefined || value === undefined) throw new NotSip(`not a SIP header: ${line.slice(0, 80)}`)
    return [name, value]
  })
  const [, status, reason = ''] = /^SIP\/2\.0 (\d{3}) ?(.*)$/i.exec(first) ?? []
  if (status !== undefined) return { status: Number(status), reason, headers }
  const [, method, uri] = /^([A-Z]+) (\S+) SIP\/2\.0$/.exec(first) ?? []
  if (method === undefined || uri === undefined) throw new NotSip(`not a SIP message: ${first.slice(0, 80)}`)
  return { method, uri, headers }
}

/** The compact forms of header names. */
const letters: Record<string, string> = {
  v: 'via',
  f: 'from',
  t: 'to',
  i: 'call-id',
  m: 'contact',
  l: 'content-length',
}

/** The content of each header with this name. */
export function linesOf({ headers }: Pick<SipMessage, 'headers'>, name: string): string[] {
  return headers.flatMap(([given, value]) =>
    (letters[given.toLowerCase()] ?? given.toLowerCase()) === name ? [value] : [],
  )
}

/** Like `linesOf`, but splits comma-separated values. */
export function valuesOf(message: Pick<SipMessage, 'headers'>, name: string): string[] {
  return linesOf(message, name)
    .flatMap(value => value.match(/(?:"(?:\\.|[^"\\])*"|<[^>]*>|[^,"<])+/g) ?? [])
    .map(value => value.trim())
}

export function valueOf(message: Pick<SipMessage, 'headers'>, name: string): string | undefined {
  return valuesOf(message, name)[0]
}

/** `abc` of `<sip:a@b>;tag=abc`. */
export function parameterIn(value: string, name: string): string | undefined {
  return new RegExp(`;\\s*${name}\\s*=\\s*([^;\\s]+)`, 'i').exec(value.replace(/<[^>]*>/, ''))?.[1]
}

/** `sip:a@b` of `"A" <sip:a@b>;tag=abc`. */
export function uriIn(value: string): string {
  return /<([^>]*)>/.exec(value)?.[1] ?? value.split(';')[0]?.trim() ?? ''
}
