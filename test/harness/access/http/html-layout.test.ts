// The tables, lists and fields of an HTML response are read as a person reads them, or are doubted.
import { expect, test } from 'vitest'
import { htmlLayout } from '../../../../harness/access/http/html-layout.ts'
import type { Cell } from '../../../../harness/values/layout.ts'

const say = ({ text, doubt, isPicture }: Cell): string =>
  `${isPicture ? '(picture)' : text}${doubt ? ` (${doubt})` : ''}`

/** For each table: its titles, headings and doubt, and then its rows. */
function tablesIn(html: string): string[] {
  return htmlLayout(html).tables.flatMap(({ titles, columns, rows, doubt }) => [
    `${titles.join(' < ')}: ${columns.map(names => names.join('/')).join(' | ')}${doubt ? ` (${doubt})` : ''}`,
    ...rows.map(({ cells }) => cells.map(say).join(' | ')),
  ])
}

function fieldsIn(html: string): string[] {
  return htmlLayout(html).fields.map(({ under, label, value }) => `${[...under, label].join(' > ')} = ${say(value)}`)
}

const head = '<tr><th>Name<th>State'
const nodes = `<table>${head}<tr><td>a<td>up</table>`

test.for<[string, string, string[]]>([
  [
    'titles',
    `<h1>HA</h1><h2>Old</h2><h2>Site</h2><table><caption>Nodes</caption>${head}</table>`,
    ['Nodes < Site < HA: Name | State'],
  ],
  [
    'a title that ends with its card',
    `<div class=card><div class=card-header>Peers <button>Add</button></div></div>${nodes}`,
    [': Name | State', 'a | up'],
  ],
  [
    'headings in two rows',
    '<table><tr><th rowspan=2>Name<th colspan=2>Bytes<tr><th>In ▲<th>Out<tr><td>a<td>1<td>2</table>',
    [': Name | Bytes In/In | Bytes Out/Out', 'a | 1 | 2'],
  ],
  [
    'cells that span',
    `<table>${head}<th>Lag<tr><td rowspan=2>a<td>up<td>0<tr><td colspan=2>lost<tr><td>b<td>up</table>`,
    [
      ': Name | State | Lag',
      'a | up | 0',
      'a | lost | lost (spans several columns)',
      'b | up |  (is missing from its row)',
    ],
  ],
  [
    'tags that are left open',
    `<table>${head}<tr><td><b>a<td><font>up<tr><td>b<td>down</table>`,
    [': Name | State', 'a | up', 'b | down'],
  ],
  ['bold headings', '<table><tr><td><b>Name</b><td><b>State</b><tr><td>a<td>up</table>', [': Name | State', 'a | up']],
  [
    'repeated headings and a sum',
    `<table>${head}<tr><td>a<td>up${head}<tr><td>b<td>up<tfoot><tr><td>All<td>2</table>`,
    [': Name | State', 'a | up', 'b | up'],
  ],
  [
    'headings apart from the body',
    `<div><table>${head}<th></table></div><div><table><tr><td>a<td>up</table></div>`,
    [': Name | State', 'a | up'],
  ],
  [
    'headings above rows that are not marked',
    `<div class=grid-header><table><tbody>${head}</table></div><div><div>a</div><div>down</div></div>`,
    [': Name | State (has headings whose rows were not found)'],
  ],
  [
    'a column that selects',
    `<table><tr><th><input type=checkbox><th>Name<tr><td><input type=checkbox><td>a</table>`,
    [': Name', 'a'],
  ],
  [
    'a column of settings',
    `<table><tr><th>On<th>Name<tr><td><input type=checkbox checked><td>a</table>`,
    [': On | Name', '[x] | a'],
  ],
  [
    'a grid with fixed columns',
    `<div role=grid><div role=row aria-rowindex=1><div role=columnheader>Name</div><div role=columnheader>State</div></div>
     <div role=row aria-rowindex=2><div role=gridcell aria-colindex=2>up</div></div>
     <div role=row aria-rowindex=2><div role=gridcell aria-colindex=1>a</div></div></div>`,
    [': Name | State', 'a | up'],
  ],
  [
    'rows that are not drawn',
    nodes.replace('<table', '<table aria-rowcount=9'),
    [': Name | State (has 8 rows, of which 1 were read)', 'a | up'],
  ],
  [
    'rows that its pager counts',
    `${nodes}<p class=pager>1 - 3 of 3`,
    [': Name | State (has 3 rows, of which 1 were read)', 'a | up'],
  ],
  ['an empty state', `<table>${head}<tr><td colspan=2 class=dt-empty>Nichts</table>`, [': Name | State']],
  [
    'a message that may be an error',
    `<table>${head}<tr><td colspan=2>Fehler</table>`,
    [': Name | State (shows a message instead of rows)', 'Fehler | Fehler (spans several columns)'],
  ],
  [
    'an empty state for an error',
    `<table>${head}<tr><td colspan=2><p class="pf-v6-c-empty-state pf-m-danger">x</table>`,
    [': Name | State (shows a message instead of rows)', 'x | x (spans several columns)'],
  ],
  [
    'hidden rows and tables',
    `<table>${head}<tr hidden><td>b<td>down<tr><td>a<td>up<div hidden>${nodes}</div></table>`,
    [': Name | State', 'a | up'],
  ],
  ['a table that loads', `<div aria-busy=true><table>${head}</table></div>`, [': Name | State (is still loading)']],
  [
    'an expanded row',
    nodes.replace('</table>', '<tr class=x-expanded-row><td colspan=2>More</table>'),
    [': Name | State', 'a | up'],
  ],
  [
    'icons',
    `<table>${head}<tr><td>a<td><i class=dot></i><tr><td>b<td><img src=x alt=OK><tr><td>c<td><i class="fa fa-times"></i> In sync</table>`,
    [': Name | State', 'a | (picture)', 'b | OK', 'c | ✘ In sync'],
  ],
  [
    'a tooltip that the styles hide',
    `<style>div.tips{visibility:hidden} u:hover div.tips{visibility:visible}</style>${nodes.replace('up', '<u>up<div class=tips>since noon</div></u>')}`,
    [': Name | State', 'a | up'],
  ],
  [
    'a table that lays out the page',
    `<table><tr><td>Menu<td><h2>Nodes</h2>${nodes}</table>`,
    ['Nodes: Name | State', 'a | up'],
  ],
  [
    'a list, but no menu',
    '<nav><ul><li>Home</ul></nav><h2>Peers</h2><ul><li><p>a<p>up</li><li><p>b</li></ul>',
    ['Peers:  | ', 'a | up', 'b |  (is in an entry that has fewer parts than another)'],
  ],
  [
    'preformatted text',
    '<h2>Links</h2><pre>Name  State\n----  -----\n<b>a</b>     up</pre>',
    ['Links: Name | State', 'a | up'],
  ],
])('%s', ([, html, tables]) => {
  expect(tablesIn(html)).toEqual(tables)
})

test.for<[string, boolean]>([
  ['<a rel=next href="?page=2">Older</a>', true],
  ['<p>Page 1 of 2', true],
  ['<p>Showing 1 to 1 of 57 entries', true],
  ['<p>1 <a href=/2>2</a> <a href=/3>3</a>', true],
  ['<ul class=pagination><li><a href=/1>1</a><li class=active>2</ul>', true],
  ['<div class=pager><a href=/older>Weiter</a></div>', true],
  ['<p>Page 1 of 1', false],
  ['<p class=pagination>Rows <input class=pagination-size value=100>', false],
  ['<p>Uses 2 to 4 of 8 cores', false],
  ['<ul class=pagination><li class=active>1<li class="next disabled"><a href=#>›</a></ul>', false],
  ['<p>Step 1 of 3 <button>Next</button>', false],
  ['<ul class="pager wizard"><li class=next><a href=#>Next</a></ul>', false],
  ['<p><a rel=next href=install.html>Installation</a>', false],
])('whether a table above %s has further pages', ([below, isPaged]) => {
  expect(htmlLayout(`${nodes}<div>${below}</div>`).tables[0]?.doubt).toBe(
    isPaged ? 'has further pages, which only `page` reads' : undefined,
  )
})

test('a pager doubts only the table that it belongs to', () => {
  const { tables } = htmlLayout(`<section>${nodes}</section><section><p>Page 1 of 2</p>${nodes}</section>`)
  expect(tables.map(({ doubt }) => doubt !== undefined)).toEqual([false, true])
})

test.for<[string, string[]]>([
  ['<h2>a</h2><dl><dt>Role<dd>primary<dt>Peers<dd>b<dd>c</dl>', ['a > Role = primary', 'a > Peers = b c']],
  ['<table><tr><th>Role:<td>primary<th>Lag<td>0<tr><th>Peer<td></table>', ['Role = primary', 'Lag = 0', 'Peer = ']],
  ['<table><tr><th>Peer<td>b<td>down</table>', ['Peer = b (goes on in the next cell)']],
  ['<p><b>State:</b> <span class=bad>not</span> ready<br>Lag: 0', ['State = not ready', 'Lag = 0']],
  ['<p>Link: <span class=dot></span>', ['Link = (picture)']],
  ['<div><div>Role:</div><div>primary</div></div>', ['Role = primary']],
  ['<div><p>Peers:<p>b up<p>c down</div>', ['Peers = b up (may go on in the next block)']],
  [
    '<fieldset><legend>HA</legend><label for=v>VIP:</label> <input id=v value=192.0.2.1></fieldset>',
    ['HA > VIP = 192.0.2.1'],
  ],
  ['<label>Mode <select><option>a<option selected>b</select></label>', ['Mode = b']],
  ['<label>Sync <input type=checkbox></label>', ['Sync = [ ]']],
  ['<label>Key <input type=password value=violet></label>', ['Key =  (is a password, which the page does not show)']],
  ['<p hidden>State: up<p><s>State: up</s>', []],
])('the fields of %s', ([html, fields]) => {
  expect(fieldsIn(html)).toEqual(fields)
})

test('a cell has its titles and classes, and its row has the lines of the text', () => {
  const html = `<p>Top<table>${head}<tr class=bad><td>a &amp; b<td><span class="tag red" title="No reply">down</span></table>`
  expect(htmlLayout(html).tables[0]?.rows).toEqual([
    {
      cells: [
        { text: 'a & b', titles: [], classes: ['bad'] },
        { text: 'down', titles: ['No reply'], classes: ['tag', 'red', 'bad'] },
      ],
      lines: ['a & b down'],
    },
  ])
})

test('a long table is read whole, and markup that nests without end is not read', () => {
  expect(htmlLayout(`<table>${head}${'<tr><td>a<td>up'.repeat(3000)}</table>`).tables[0]?.rows).toHaveLength(3000)
  expect(htmlLayout(`${nodes}${'<table><tr><td>'.repeat(1000)}`)).toEqual({ tables: [], fields: [] })
})
