// The checks that Haywire offers for an output.
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { listingOf } from '../../../app/cli/try/values.ts'
import { addTo } from '../../../harness/values/html/shown.ts'
import { structureOf } from '../../../harness/values/html/structure.ts'
import { judged, place } from './judged.ts'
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
  const problem = judged('expect: up', output).problem
  expect(problem).toContain('cell: { row: { Host: nms-1 }, column: State }')
  expect(JSON.stringify([problem, listingOf({ page: '/' }, { output }, place)])).not.toContain('tulip')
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
