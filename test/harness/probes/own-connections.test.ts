// Only routine lines about Haywire's own connections are folded.
import { expect, test } from 'vitest'
import { withOwnConnectionsFolded } from '../../../harness/probes/own-connections.ts'

function folded(text: string, timeOf = (at: number): number => at * 100): string[] {
  const fields = { wallMs: null, program: 'db', pid: null, priority: 6 }
  const lines = Array.from({ length: 50 }, (_, at) => ({ ...fields, t: timeOf(at), text: `${text}:${at}` }))
  const mustStay = ({ text }: { text: string }): boolean => text.includes('BAD')
  return withOwnConnectionsFolded(lines, { peers: ['192.0.2.2'], mustStay }).map(line => line.text)
}

test.each([
  '"msg":"Connection ended","attr":{"remote":"127.0.0.1',
  'LOG:  connection received: host=127.0.0.1 port',
  'Accepted socket connection from /127.0.0.1',
])('%s is folded', text => {
  expect(folded(text)).toEqual([
    `${text}:0 [and 48 similar lines about connections from the test host or the node itself]`,
    `${text}:49`,
  ])
})

test.each([
  'BAD connection accepted from 127.0.0.1',
  'connection accepted from 127.0.0.19',
  'connection accepted on 127.0.0.1 from 192.0.2.2',
  'new connection refused from 127.0.0.1',
  'new leader is 127.0.0.1',
])('%s stays', text => {
  expect(folded(text)).toHaveLength(50)
})

test('a pause stays visible', () => {
  expect(folded('Accepted 127.0.0.1', at => (at < 25 ? 0 : 30_000))).toHaveLength(4)
})
