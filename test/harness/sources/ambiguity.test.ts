// A text match that may hold on the wrong value is unknown, and its message has the exact read to write instead.
import { expect, test } from 'vitest'
import { judged, said } from '../values/judged.ts'
import * as outputs from '../values/outputs.ts'

test('the message says what is ambiguous, and offers the exact read', () => {
  expect(said('only: Replica, expect: streaming', outputs.members)).toBe(
    'unknown: showed "streaming", but only in State of n3: streaming, and not in State of n2: start failed. ' +
      'Replace `expect` with `cell: { row: { Role: Replica }, column: State }, equals: streaming`',
  )
})

test.for([
  ['only: ^ha1, expect: up', outputs.interfaces],
  ['only: n2, expect: online', outputs.json],
  ['only: Replica, expect: streaming', outputs.members],
])('%s is unknown on a broken cluster, and the offered read fails', ([keys, text]) => {
  const { answer, problem = '' } = judged(keys, text)
  const [, offered] = /with `(.+?)`/.exec(problem) ?? []
  expect([answer, judged(offered, text).answer]).toEqual([null, false])
})

test.for([
  ['expect: Started $HAYWIRE_PRIMARY', outputs.resources, 'not in column 3 of fence-a: Started n2; column 3 of vip'],
  ['only: vip, expect: Started n1', '* vip  (ocf:heartbeat:IPaddr2):  Started n1 (UNCLEAN)', 'only as a part of'],
  ['expect: Active', 'Local: Active\nPeer: Active', '`field: Local, equals: Active` or `field: Peer, equals: Active`'],
  [`expect: '"state":"online"'`, outputs.json, 'not in state of n2: offline'],
  ['expect: healthy, absent: error', 'healthy: 0\ntotal: 3', 'seems to say the opposite'],
  ['expect: healthy, absent: error', 'healthy: 1\ntotal: 3', 'only as the label of healthy: 1'],
  ['expect: healthy, field: total, equals: 3', 'healthy: 1\ntotal: 3', 'only as the label of healthy: 1'],
  ['expect: running', 'State: running since 12:00', String.raw`field: State, extract: ^(\S+), equals: running`],
  ["expect: 'Role:'", 'Role: standby', '`field: Role, equals: standby`'],
  ['expect: ops', 'User: admin\nUser: ops', 'If one such line is enough, add `only: ops`'],
  ['expect: ready', '{"ready":"soon"}', '`json: $.ready, equals: soon`'],
  ['expect: Link', outputs.interfaces, 'only as the label of Link of eth0: up; Link of ha1: down'],
])('%s is unknown', ([keys, text, words]) => {
  expect(judged(keys, text)).toMatchObject({ answer: null, problem: expect.stringContaining(words) })
})

test.for([
  ["expect: 'Role: active'", 'Role: active\nPeer: up'],
  ['expect: role=active', 'role=active peer=up'],
  ['expect: ops, only: ops', 'User: admin\nUser: ops'],
  [`expect: '"jetstream":true'`, 'INFO {"server_id":"N1","jetstream":true,"port":4222}'],
  ['expect: OK', 'OK'],
  ['expect: is running', 'Gateway OS 8.1 is running'],
  ['expect: Welcome', 'Welcome to the shop\nIt is open today'],
  ['expect: Welcome to nginx', 'Welcome to nginx!\nWelcome to nginx!\nIf you see this page, the web server works.'],
  ['expect: healthy', 'The cluster is healthy\nhealthy: 3'],
  [`expect: '"true"'`, '{"health":"true","reason":""}'],
  ['field: Local, equals: Active', 'Local: Active\nPeer: Active'],
])('%s holds', ([keys, text]) => {
  expect(judged(keys, text).answer).toBe(true)
})

test.for([
  [{ isRole: true }, 'Local: Active (degraded)', true],
  [{ isRole: true }, 'Local: Standby\nPeer: was Active', null],
  [{ isAction: true }, 'Local: Active\nPeer: Active', true],
] as const)('for %j, Active in %j is %s', ([purpose, text, answer]) => {
  expect(judged('expect: Active', text, purpose).answer).toBe(answer)
})

test('the name of what an action has made may be one of many', () => {
  const variables = { HAYWIRE_UNIQUE: 'hw-k3' }
  expect(judged('expect: $HAYWIRE_UNIQUE', '[{"name":"ops"},{"name":"hw-k3"}]', { place: { variables } }).answer).toBe(
    true,
  )
})

test('a secret is not offered', () => {
  expect(said('expect: Password', 'User: admin\nPassword: tulip801')).toMatch(/^unknown: (?!.*tulip)/)
})

test("a cell's colour is no second value that lacks the text", () => {
  const cells = [{ text: 'Replication' }, { text: 'Running', colours: ['green'] }]
  const table = { titles: [], columns: [['Service'], ['Status']], rows: [{ cells, lines: ['Replication Running'] }] }
  expect(
    judged('expect: Running', { text: 'Replication Running', layout: { tables: [table], fields: [] } }).answer,
  ).toBe(true)
})
