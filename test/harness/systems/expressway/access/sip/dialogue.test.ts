import { expect, test } from 'vitest'
import {
  acknowledgement,
  answerTo,
  cancellation,
  invitation,
  registration,
  within,
  type Speaker,
} from '../../../../../../harness/systems/expressway/access/sip/dialogue.ts'
import {
  written,
  type SipMessage,
  type SipResponse,
} from '../../../../../../harness/systems/expressway/access/sip/message.ts'

const caller: Speaker = { alias: 'hw-a', domain: 'example.test', tag: 'aaa', own: '192.0.2.7:40000', transport: 'tcp' }
const callee: Speaker = { ...caller, alias: 'hw-b', tag: 'bbb', own: '192.0.2.8:40001' }
const turn = { branch: 'z9hG4bK1', callId: 'call-1', sequence: 7 }
const lines = (message: SipMessage | undefined): string[] => (message ? written(message).split('\r\n') : [])

test('a SIP endpoint registers for a minute', () => {
  expect(lines(registration(caller, turn, 60))).toMatchInlineSnapshot(`
    [
      "REGISTER sip:example.test SIP/2.0",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1;rport",
      "Max-Forwards: 70",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "To: <sip:hw-a@example.test>",
      "Call-ID: call-1",
      "CSeq: 7 REGISTER",
      "User-Agent: Haywire",
      "Contact: <sip:hw-a@192.0.2.7:40000;transport=tcp>",
      "Expires: 60",
      "Content-Length: 0",
      "",
      "",
    ]
  `)
})

const invite = invitation(caller, turn, 'hw-b')
const taken = answerTo(callee, {
  ...invite,
  headers: [['Record-Route', '<sip:192.0.2.1;lr>, <sip:192.0.2.2;lr>'], ...invite.headers],
}) as SipResponse

test('a SIP endpoint accepts a call', () => {
  expect(lines(taken)).toMatchInlineSnapshot(`
    [
      "SIP/2.0 200 OK",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1;rport",
      "Record-Route: <sip:192.0.2.1;lr>",
      "Record-Route: <sip:192.0.2.2;lr>",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "Call-ID: call-1",
      "CSeq: 7 INVITE",
      "To: <sip:hw-b@example.test>;tag=bbb-callee",
      "Allow: INVITE, ACK, BYE, CANCEL, OPTIONS",
      "Contact: <sip:hw-b@192.0.2.8:40001;transport=tcp>",
      "Content-Type: application/sdp",
      "Content-Length: 96",
      "",
      "v=0",
      "o=- 0 0 IN IP4 192.0.2.8",
      "s=-",
      "c=IN IP4 192.0.2.8",
      "t=0 0",
      "m=audio 9 RTP/AVP 0",
      "a=inactive",
      "",
    ]
  `)
})

test('ACK and BYE go to the callee’s contact, along the recorded route', () => {
  expect(lines(acknowledgement(caller, taken, 'z9hG4bK2'))).toMatchInlineSnapshot(`
    [
      "ACK sip:hw-b@192.0.2.8:40001;transport=tcp SIP/2.0",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK2;rport",
      "Max-Forwards: 70",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "To: <sip:hw-b@example.test>;tag=bbb-callee",
      "Call-ID: call-1",
      "CSeq: 7 ACK",
      "User-Agent: Haywire",
      "Route: <sip:192.0.2.2;lr>",
      "Route: <sip:192.0.2.1;lr>",
      "Content-Length: 0",
      "",
      "",
    ]
  `)
  expect(lines(within(caller, taken, 'BYE', 'z9hG4bK3', 1)).slice(0, 6)).toMatchInlineSnapshot(`
    [
      "BYE sip:hw-b@192.0.2.8:40001;transport=tcp SIP/2.0",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK3;rport",
      "Max-Forwards: 70",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "To: <sip:hw-b@example.test>;tag=bbb-callee",
      "Call-ID: call-1",
    ]
  `)
})

test('a refusal is acknowledged as part of the invitation, which can be cancelled before', () => {
  const refused = { status: 404, reason: 'Not Found', headers: invite.headers }
  expect(lines(acknowledgement(caller, refused, 'z9hG4bK4'))).toMatchInlineSnapshot(`
    [
      "ACK sip:hw-b@example.test SIP/2.0",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1;rport",
      "Max-Forwards: 70",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "To: <sip:hw-b@example.test>",
      "Call-ID: call-1",
      "CSeq: 7 ACK",
      "User-Agent: Haywire",
      "Content-Length: 0",
      "",
      "",
    ]
  `)
  expect(lines(cancellation(invite))).toMatchInlineSnapshot(`
    [
      "CANCEL sip:hw-b@example.test SIP/2.0",
      "Via: SIP/2.0/TCP 192.0.2.7:40000;branch=z9hG4bK1;rport",
      "Max-Forwards: 70",
      "From: <sip:hw-a@example.test>;tag=aaa",
      "To: <sip:hw-b@example.test>",
      "Call-ID: call-1",
      "CSeq: 7 CANCEL",
      "Content-Length: 0",
      "",
      "",
    ]
  `)
})

test('a SIP endpoint refuses unknown methods, and does not answer an ACK', () => {
  expect(answerTo(callee, { ...invite, method: 'PUBLISH' })?.status).toBe(405)
  expect(answerTo(callee, { ...invite, method: 'ACK' })).toBeUndefined()
})

test('a video call offers video beside the audio, and is taken with both', () => {
  const offer = invitation(caller, turn, 'hw-b', { video: true })
  const mediaOf = (message: SipMessage | undefined): string[] => lines(message).filter(line => line.startsWith('m='))
  expect([mediaOf(offer), mediaOf(answerTo(callee, offer)), mediaOf(invite)]).toEqual([
    ['m=audio 9 RTP/AVP 0', 'm=video 9 RTP/AVP 31'],
    ['m=audio 9 RTP/AVP 0', 'm=video 9 RTP/AVP 31'],
    ['m=audio 9 RTP/AVP 0'],
  ])
})
