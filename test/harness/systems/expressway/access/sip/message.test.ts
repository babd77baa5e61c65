import { expect, test } from 'vitest'
import {
  firstIn,
  parameterIn,
  uriIn,
  valuesOf,
  written,
  type SipMessage,
} from '../../../../../../harness/systems/expressway/access/sip/message.ts'

const invitation: SipMessage = {
  method: 'INVITE',
  uri: 'sip:hw-b@example.test',
  headers: [
    ['Via', 'SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1'],
    ['To', '<sip:hw-b@example.test>'],
  ],
  body: 'v=0 – é\r\n',
}
const text = [
  'INVITE sip:hw-b@example.test SIP/2.0',
  'Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1',
  'To: <sip:hw-b@example.test>',
  'Content-Length: 12',
  '',
  'v=0 – é\r\n',
].join('\r\n')

test('a message is written as RFC 3261 has it, with its length in bytes', () => {
  expect(written(invitation)).toBe(text)
})

test('messages are cut out of a stream, however it arrives', () => {
  const stream = Buffer.from(`\r\n\r\n${text}${text}`)
  const first = firstIn(stream)
  const second = first && firstIn(first.rest)
  const read = { ...invitation, headers: [...invitation.headers, ['Content-Length', '12']] }
  expect([first?.message, second?.message, second?.rest.length]).toEqual([read, read, 0])
  expect(firstIn(Buffer.from(text).subarray(0, -1))).toBeUndefined()
})

test('short names, long lines and lists are read', () => {
  const answer = [
    'SIP/2.0 200 OK',
    'v: SIP/2.0/TCP 192.0.2.1;branch=z9hG4bK2, SIP/2.0/TCP 192.0.2.7;branch=z9hG4bK1',
    'Record-Route: <sip:192.0.2.1;lr>,',
    ' "B, again" <sip:192.0.2.2;lr>',
    't: "A" <sip:a@example.test;x=1>;tag=abc',
    '',
    '',
  ].join('\r\n')
  const read = firstIn(Buffer.from(answer))?.message ?? { headers: [] }
  const [to = ''] = valuesOf(read, 'to')
  expect({
    via: valuesOf(read, 'via'),
    routes: valuesOf(read, 'record-route').map(uriIn),
    to: [uriIn(to), parameterIn(to, 'tag'), parameterIn(to, 'x')],
  }).toEqual({
    via: ['SIP/2.0/TCP 192.0.2.1;branch=z9hG4bK2', 'SIP/2.0/TCP 192.0.2.7;branch=z9hG4bK1'],
    routes: ['sip:192.0.2.1;lr', 'sip:192.0.2.2;lr'],
    to: ['sip:a@example.test;x=1', 'abc', undefined],
  })
})

test('rejects input that is not SIP', () => {
  expect(() => firstIn(Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'))).toThrow(
    'not a SIP message: HTTP/1.1 400 Bad Request',
  )
  expect(() => firstIn(Buffer.from('SIP/2.0 200 OK\r\nnothing\r\n\r\n'))).toThrow('not a SIP header: nothing')
})
