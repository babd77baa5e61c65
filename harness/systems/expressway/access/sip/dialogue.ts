// Builds the SIP messages that a SIP endpoint sends during a registration or a call.
import type { Transport } from './connection.ts'
import { parameterIn, uriIn, valueOf, valuesOf, type Header, type SipRequest, type SipResponse } from './message.ts'

export interface Speaker {
  alias: string
  domain: string
  /** distinguishes this SIP endpoint's dialogs from others */
  tag: string
  /** its own ADDRESS:PORT */
  own: string
  transport: Transport
}

/** Identifies a request. `branch` also matches responses to it. */
export interface Turn {
  branch: string
  callId: string
  sequence: number
}

const allowed = ['INVITE', 'ACK', 'BYE', 'CANCEL', 'OPTIONS']

/** Registers for `expiresS` seconds; 0 unregisters. */
export function registration(speaker: Speaker, turn: Turn, expiresS: number): SipRequest {
  const { alias, domain } = speaker
  return request(speaker, turn, 'REGISTER', `sip:${domain}`, {
    to: `<sip:${alias}@${domain}>`,
    more: [contactOf(speaker), ['Expires', String(expiresS)]],
  })
}

/** Queries the alias's registrations. A REGISTER without a contact changes nothing (RFC 3261, 10.2.3). */
export function lookup(speaker: Speaker, turn: Turn): SipRequest {
  const { alias, domain } = speaker
  return request(speaker, turn, 'REGISTER', `sip:${domain}`, { to: `<sip:${alias}@${domain}>` })
}

export function question(speaker: Speaker, turn: Turn): SipRequest {
  return request(speaker, turn, 'OPTIONS', `sip:${speaker.domain}`, { to: `<sip:${speaker.domain}>` })
}

export function invitation(speaker: Speaker, turn: Turn, callee: string, { video = false } = {}): SipRequest {
  const uri = `sip:${callee}@${speaker.domain}`
  return request(speaker, turn, 'INVITE', uri, {
    to: `<${uri}>`,
    more: [contactOf(speaker), ...session],
    body: sessionAt(speaker, video),
  })
}

/** Repeats a request as a new transaction, with the missing header added. */
export function again(asked: SipRequest, branch: string, sequence: number, lacked: Header): SipRequest {
  const headers = asked.headers.map(([name, value]): Header => {
    if (name === 'Via') return [name, value.replace(/;branch=[^;]+/, `;branch=${branch}`)]
    return name === 'CSeq' ? [name, `${sequence} ${asked.method}`] : [name, value]
  })
  return { ...asked, headers: [...headers, lacked] }
}

/** Cancels an INVITE that has no final response yet. */
export function cancellation({ uri, headers }: SipRequest): SipRequest {
  const same = headers.filter(([name]) => ['Via', 'Max-Forwards', 'From', 'To', 'Call-ID'].includes(name))
  return { method: 'CANCEL', uri, headers: [...same, ['CSeq', `${sequenceOf({ headers })} CANCEL`]] }
}

/** The ACK for an INVITE's final response, sent each time that response arrives. */
export function acknowledgement(speaker: Speaker, answer: SipResponse, branch: string): SipRequest {
  if (answer.status < 300) return within(speaker, answer, 'ACK', branch, 0)
  // The ACK for a refusal is part of the INVITE transaction.
  const to = valueOf(answer, 'to') ?? ''
  const sent = parameterIn(valueOf(answer, 'via') ?? '', 'branch') ?? branch
  const turn = { branch: sent, callId: valueOf(answer, 'call-id') ?? '', sequence: sequenceOf(answer) }
  return request(speaker, turn, 'ACK', uriIn(to), { to })
}

/** Accepts every call at once, including its own, whose two ends get different tags. An ACK has no response. */
export function answerTo(speaker: Speaker, asked: SipRequest): SipResponse | undefined {
  if (asked.method === 'ACK') return undefined
  const known = allowed.includes(asked.method)
  const takesCall = asked.method === 'INVITE'
  const copied = ['via', 'record-route', 'from', 'call-id', 'cseq'].flatMap(name =>
    valuesOf(asked, name).map((value): Header => [names[name] ?? name, value]),
  )
  const to = valueOf(asked, 'to') ?? ''
  return {
    status: known ? 200 : 405,
    reason: known ? 'OK' : 'Method Not Allowed',
    headers: [
      ...copied,
      ['To', parameterIn(to, 'tag') === undefined ? `${to};tag=${speaker.tag}-callee` : to],
      ['Allow', allowed.join(', ')],
      ...(takesCall ? [contactOf(speaker), ...session] : []),
    ],
    ...(takesCall ? { body: sessionAt(speaker, asked.body?.includes(videoLine)) } : {}),
  }
}

/** The key that matches a response to its request. */
export function transactionOf(message: Pick<SipRequest, 'headers'>): string {
  const [, method = ''] = (valueOf(message, 'cseq') ?? '').split(/\s+/)
  return `${parameterIn(valueOf(message, 'via') ?? '', 'branch')} ${method}`
}

const names: Record<string, string> = {
  via: 'Via',
  'record-route': 'Record-Route',
  from: 'From',
  'call-id': 'Call-ID',
  cseq: 'CSeq',
}

/**
 * A request within the dialog of an accepted INVITE. `offset` counts the requests since the INVITE, this one included.
 */
export function within(
  speaker: Speaker,
  answer: SipResponse,
  method: 'ACK' | 'BYE' | 'OPTIONS',
  branch: string,
  offset: number,
): SipRequest {
  const to = valueOf(answer, 'to') ?? ''
  const turn = { branch, callId: valueOf(answer, 'call-id') ?? '', sequence: sequenceOf(answer) + offset }
  return request(speaker, turn, method, uriIn(valueOf(answer, 'contact') ?? to), {
    to,
    more: valuesOf(answer, 'record-route')
      .toReversed()
      .map((route): Header => ['Route', route]),
  })
}

function request(
  { alias, domain, tag, own, transport }: Speaker,
  { branch, callId, sequence }: Turn,
  method: string,
  uri: string,
  { to, more = [], body }: { to: string; more?: readonly Header[]; body?: string },
): SipRequest {
  return {
    method,
    uri,
    headers: [
      ['Via', `SIP/2.0/${transport.toUpperCase()} ${own};branch=${branch};rport`],
      ['Max-Forwards', '70'],
      ['From', `<sip:${alias}@${domain}>;tag=${tag}`],
      ['To', to],
      ['Call-ID', callId],
      ['CSeq', `${sequence} ${method}`],
      ['User-Agent', 'Haywire'],
      ...more,
    ],
    ...(body === undefined ? {} : { body }),
  }
}

function sequenceOf(message: Pick<SipRequest, 'headers'>): number {
  return Number.parseInt(valueOf(message, 'cseq') ?? '', 10)
}

function contactOf({ alias, own, transport }: Speaker): Header {
  return ['Contact', `<sip:${alias}@${own};transport=${transport}>`]
}

const session: readonly Header[] = [['Content-Type', 'application/sdp']]

const videoLine = 'm=video 9 RTP/AVP 31'

/** Offers audio and optionally video, but no media is sent: only the call setup is tested. */
function sessionAt({ own }: Speaker, video = false): string {
  const address = own.replace(/:\d+$/, '').replaceAll(/[[\]]/g, '')
  const at = `IN ${address.includes(':') ? 'IP6' : 'IP4'} ${address}`
  return [
    'v=0',
    `o=- 0 0 ${at}`,
    's=-',
    `c=${at}`,
    't=0 0',
    'm=audio 9 RTP/AVP 0',
    'a=inactive',
    ...(video ? [videoLine, 'a=inactive'] : []),
    '',
  ].join('\r\n')
}
