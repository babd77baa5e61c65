// A table that may lack rows gives only the rows that are named, and a whole table is not taken for one.
import { expect, test } from 'vitest'
import { readableOf } from '../../../harness/access/http/html-layout.ts'
import { said } from './judged.ts'

const text = (below: string): string =>
  `Node   State   Jobs\nn1     up      20\nb      up      30\nc      up      40\n${below}\n`
const page = (below: string, rows = '', above = ''): object =>
  readableOf({
    body: `${above}<table><tr><th>Node<th>State<th>Jobs<tr><td>n1<td>up<td>20<tr><td>b<td>up<td>30<tr><td>c<td>up<td>40${rows}</table>${below}`,
    headers: { 'content-type': 'text/html' },
  })
const answers = (output: string | object): string[] =>
  [
    'cell: { column: State }, equals: up',
    'cell: { row: { State: down } }, count: 0',
    'cell: { row: z }, count: 0',
    'cell: { row: n1, column: State }, equals: up',
  ].map(keys => said(keys, output).replace(/:.*/s, ''))

const partial = ['unknown', 'unknown', 'unknown', 'yes']
const parts = ['Pagina 1 di 6', 'Seite 2 von 3', 'Seite 1 / 6', 'Showing 10 of 57 entries', 'Total: 57', '(57 rows)']
const wholes = ['(3 rows)', 'Total: 3', 'Total: 90', 'Page 1 of 1', '1 of 3 nodes is primary', 'Updated 1/6/2026']

test.for(parts)('%s below a table leaves only its named rows', note => {
  for (const output of [text(note), text(`\n${note}`), page(`<p>${note}</p>`)]) expect(answers(output)).toEqual(partial)
})

test.for(wholes)('%s below a table leaves it whole', note => {
  for (const output of [text(`\n${note}`), page(`<p>${note}</p>`)])
    expect(answers(output).slice(0, 2)).toEqual(['yes', 'yes'])
})

test.for<[string, string | object]>([
  ['a prompt of a pager', text(' --More-- ')],
  ['a link to page 2', page('<p><span>« Previous</span> <a href="?page=2">Weiter</a></p>')],
  ['a position above it', page('', '', '<p>Seite 1 von 6</p>')],
  ['a total in two elements', page('<div><span>Total:</span> <span>57</span></div>')],
  ['a last row of heading cells', page('', '<tr><th>d<th>down<th>0')],
  ['heading cells among its rows', page('', '<tr><th>d<th>down<th>0<tr><td>e<td>up<td>1')],
  ['a struck row', page('', '<tr style="text-decoration: line-through"><td>d<td>down<td>0')],
  ['struck cells', page('', '<tr><td><s>d</s><td><s>down</s><td>')],
])('a table with %s may lack rows', ([, output]) => {
  expect(answers(output)).toEqual(partial)
})

test.for<[string, string | object]>([
  ['a prompt that was answered', text(' --More-- \nd      up      1')],
  ['fields below it', text('\nTerm: 57\nLeader: a')],
  ['fields below it on a page', page('<p>Term: 57<p>Leader: a')],
  ['another section', page('<h2>Log</h2><p>Total: 57')],
  ['a title with a slash', page('', '', '<h2>Port 1/6</h2>')],
  ['other links', page('<a href="?refresh=30">Refresh</a> <a href="/edit?id=2">Edit</a>')],
  ['sums in heading cells', page('', '<tr><th>Total<th><th>90')],
  ['other headings', page('', '<tr><th>Disk<th>Size<tr><td>sda<td>1')],
])('a table with %s is whole', ([, output]) => {
  expect(answers(output).slice(0, 2)).toEqual(['yes', 'yes'])
})

test('the message quotes the line', () => {
  expect(said('cell: { column: State }, equals: up', text('Total: 57'))).toBe(
    'unknown: showed a table that may have more rows, because "Total: 57" is beside it',
  )
  expect(said('absent: down', text('Total: 57'))).toMatch(/^unknown: may have more rows, because it shows "Total: 57"/)
})
