// The checks that Haywire offers for an output, and its notes on text matches.
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { listingOf } from '../../../app/cli/try/values.ts'
import { ambiguityIn } from '../../../harness/sources/ambiguity.ts'
import { addTo } from '../../../harness/values/html/shown.ts'
import { structureOf } from '../../../harness/values/html/structure.ts'
import { checkOf, judged, place } from './judged.ts'
import * as outputs from './outputs.ts'

const listed = (text, source = {}) => listingOf({ command: 'status', ...source }, { output: { text } }, place)
const odd = JSON.stringify({ 'a "b"': ["it's: 1, # 2", 'Yes', '', '1.10', 'null'], list: [{ id: 'x"y', on: 1 }] })

test.for([...Object.entries(outputs), ['odd characters', odd], ['one word', 'ACTIVE\n']])(
  'each check for %s holds, and reads just its value',
  ([, text]) => {
    const { values } = listed(text)
    expect(values).not.toEqual([])
    for (const { value, check } of values) {
      const { command: _, ...keys } = parse(check)
      const { answer, exact } = judged(JSON.stringify(keys).slice(1, -1), text)
      expect([check, answer, exact.values.map(({ text }) => text)]).toEqual([check, true, [value]])
    }
  },
)

test('a repeated key is not listed', () => {
  const { values } = listed('{"state":"down","state":"up","lag":3}')
  expect(values.map(({ value }) => value)).toEqual(['3'])
  expect(listed('[{"name":"\\u001b[32ma","state":"up"},{"name":"b"}]').values).toHaveLength(1)
  expect(listed('[{"name":"a","name":"b"},{"name":"c","state":"up"}]').values).toEqual([])
})

test('a secret is not listed', () => {
  expect(JSON.stringify([listed(outputs.json), listed('User: admin\nPassword: tulip801')])).not.toContain('tulip801')
})

test('a secret on a page does not name its row', () => {
  const rowOf = (secret, host, state) => ({
    cells: [{ text: secret, isSecret: true }, { text: host }, { text: state }],
    lines: [`${secret} | ${host} | ${state}`],
  })
  const rows = [rowOf('tulip801', 'nms-1', 'up'), rowOf('tulip802', 'nms-2', 'down')]
  const layout = { tables: [{ titles: [], columns: [['Community'], ['Host'], ['State']], rows }], fields: [] }
  const output = { text: rows.flatMap(({ lines }) => lines).join('\n'), layout }
  const note = ambiguityIn(checkOf('expect: up'), output, place, same => same)
  expect(note).toContain('cell: { row: { Host: nms-1 }, column: State }')
  expect(JSON.stringify([note, listingOf({ page: '/' }, { output }, place)])).not.toContain('tulip')
})

test('nor does it name the section of a field in its row', () => {
  const add = (parent, role, own = {}) => addTo(parent, { role, attributes: {}, isBlock: role !== 'text', ...own })
  const root = { role: 'body', children: [], attributes: {} }
  const table = add(root, 'table')
  const [head, row] = [add(table, 'row'), add(table, 'row')]
  for (const text of ['Community', 'Host', 'Details']) add(add(head, 'columnheader'), 'text', { text })
  for (const text of ['tulip801', 'nms-1', 'Port: 161'])
    add(add(row, 'cell'), 'text', { text, isSecret: text === 'tulip801' })
  expect(structureOf(root).tables[0].fields.map(({ under }) => under)).toEqual([['nms-1']])
})

test('`expect` narrows a long list', () => {
  const text = Array.from({ length: 300 }, (_, index) => `up{n="${index}"} 1`).join('\n') + '\nlag{n="a"} 3'
  expect(listed(text).furtherValues).toBe(101)
  expect(listed(text, { expect: ['lag'] }).values.map(({ check }) => check)).toEqual([
    `{ command: status, metric: 'lag{n="a"}', equals: '3' }`,
  ])
})

const noteOn = (keys, text) => ambiguityIn(checkOf(keys), { text }, place, same => same)

test('the note on a text match says what is ambiguous, and offers the exact check', () => {
  expect(noteOn('only: Replica, expect: streaming', outputs.members)).toBe(
    'the text match "streaming" is ambiguous: it is in State of n3: streaming, but not in State of n2: start failed. ' +
      'To read that value exactly, write `cell: { row: { Role: Replica }, column: State }, equals: streaming`',
  )
})

test.for([
  ['only: ^ha1, expect: up', outputs.interfaces],
  ['only: n2, expect: online', outputs.json],
  ['only: Replica, expect: streaming', outputs.members],
])('%s holds on a broken cluster, and the first check in its note fails', ([keys, text]) => {
  const [, offered] = /`(.+?)`/.exec(noteOn(keys, text))
  expect([judged(keys, text).answer, judged(offered, text).answer]).toEqual([true, false])
})

test.for([
  [
    'expect: Started $HAYWIRE_PRIMARY',
    outputs.resources,
    'but not in column 3 of fence-a: Started n2; column 3 of vip',
  ],
  ['only: vip, expect: Started n1', '* vip  (ocf:heartbeat:IPaddr2):  Started n1 (UNCLEAN)', 'it is only a part of'],
  ['expect: Active', 'Local: Active\nPeer: Active', '`field: Local, equals: Active` or `field: Peer, equals: Active`'],
])('%s is ambiguous', ([keys, text, words]) => {
  expect(noteOn(keys, text)).toContain(words)
})

test.for([
  ["expect: 'Role: active'", 'Role: active\nPeer: up'],
  ["expect: 'Role:'", 'Role: standby'],
  ['expect: OK', 'OK'],
  ['expect: Welcome', 'Welcome to the shop\nIt is open today'],
  ['field: Local, equals: Active', 'Local: Active\nPeer: Active'],
])('%s is not ambiguous', ([keys, text]) => {
  expect(noteOn(keys, text)).toBeUndefined()
})

test("a cell's colour is no second value that lacks the text", () => {
  const cells = [{ text: 'Replication' }, { text: 'Running', colours: ['green'] }]
  const table = { titles: [], columns: [['Service'], ['Status']], rows: [{ cells, lines: ['Replication Running'] }] }
  const output = { text: 'Replication Running', layout: { tables: [table], fields: [] } }
  expect(ambiguityIn(checkOf('expect: Running'), output, place, same => same)).toBeUndefined()
})
