// A claim about all rows is unknown if the output shows that it has only some, whatever its source.
import { createServer } from 'node:http'
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { readUrl } from '../../../harness/sources/read-url.ts'
import { portOf } from '../probes/listening.ts'
import { judged, said } from '../values/judged.ts'
import { siteReader, verdictOf } from './page/judged.ts'

const table =
  '<h1>Alarms</h1><table><tr><th>Id<th>Severity<tr><td>a7<td>minor<tr><td>a8<td>minor<tr><td>a9<td>minor</table>'
const list = '<h1>Alarms</h1><ul><li>a7 is minor<li>a8 is minor</ul>'
const [absent, noneOf] = ['absent: critical', 'cell: { column: Severity }, noneOf: critical']

async function answersAt(body: string, checks: string[], headers = {}): Promise<(boolean | null)[]> {
  const server = createServer((_, response) => response.writeHead(200, headers).end(body))
  const output = await readUrl({ url: `http://127.0.0.1:${await portOf(server)}/alarms` }, {}, { nodes: [] })
  return checks.map(keys => judged(keys, output).answer)
}

const html = { 'content-type': 'text/html' }

test.for([
  '<button>Load more</button>',
  '<p>These are the newest. <a href="#">Older</a>',
  '<a href="?page=2">2</a>',
  '<a href="/alarms?after=a9">Older</a>',
  '<p>Page 1 of 2',
  '<div class=pagination><a rel=next href="/more">Next</a></div>',
])('%s after a table proves no absence, but a wrong row still fails', async after => {
  const checks = [absent, noneOf, 'absent: minor']
  expect(await answersAt(table + after, checks, html)).toEqual([null, null, false])
})

test.for([
  ['<tr aria-expanded=false><td>a9', null],
  ['<tr><td><button aria-expanded=false>+</button>a9', null],
  ['<tr aria-expanded=true><td>a9', true],
  ['<tr><td>a9<button aria-expanded=false aria-haspopup=menu>Actions</button>', true],
] as const)('with the row %s, the answer about all rows is %s', async ([row, answer]) => {
  expect(await answersAt(table.replace('<tr><td>a9', row), [absent, noneOf], html)).toEqual([answer, answer])
})

test('a named row is still read, but one that is missing may be among the others', async () => {
  const body = table.replace('</table>', '<tr><td colspan=2><button>More</button></table>')
  const checks = ['a7', 'b1'].map(row => `cell: { row: ${row}, column: Severity }, equals: minor`)
  expect(await answersAt(body, [...checks, absent], html)).toEqual([true, null, null])
})

test.for([
  '',
  '<a href="/settings">Settings</a>',
  '<button disabled>Load more</button>',
  '<form><input name=filter><button>Apply</button></form>',
  '<h2>Support</h2><button>Download</button>',
])('%j after a table leaves it whole', async after => {
  expect(await answersAt(table + after, [absent, noneOf], html)).toEqual([true, true])
})

test.for([`${list}<button>Load more</button>`, '<div>a7 is minor</div><h2>More</h2><a href="?page=2">2</a>'])(
  'rows without a table may be unread too: %s',
  async body => {
    expect(await answersAt(body, [absent, 'expect: Alarms, absent: critical'], html)).not.toContain(true)
  },
)

test('`ignore` explains one control, and `only` leaves the table out', async () => {
  const refresh = `${absent}, ignore: ^Refresh$`
  const page = `<p>The cluster is up</p>${table}<button>Refresh</button>`
  const checks = [refresh, `${noneOf}, ignore: ^Refresh$`, `${absent}, only: cluster`]
  expect(await answersAt(page, checks, html)).toEqual([true, true, true])
  expect(await answersAt(`${page} <button>Load more</button>`, [refresh], html)).toEqual([null])
})

test('a response with a link to the next one has only some items', async () => {
  const body = '{"version":"8","items":[{"severity":"minor"}]}'
  const checks = [absent, `json: '$.items[*].severity', noneOf: critical`, "json: $.version, equals: '8'"]
  expect(await answersAt(body, checks, { link: '</alarms?page=2>; rel="next"' })).toEqual([null, null, true])
  expect(await answersAt(body, checks, { link: '</alarms?page=1>; rel="last"' })).toEqual([true, true, true])
})

test.for(['Id  Severity\na7  minor\na8  minor\nPage 1 of 2', 'a7 is minor\nPage 1 of 2'])('in the text %j', text => {
  expect(said(absent, text)).toBe(
    'unknown: may have more rows, because it shows "Page 1 of 2": filter the list, or show all of it ' +
      String.raw`(if there are no more, add ${'`'}ignore: ^Page\s+1\s+of\s+2$${'`'})`,
  )
  expect(said(absent, text.replace('of 2', 'of 1'))).toMatch(/^yes/)
})

test.for(['Role: active\nPeer: up\nLink: up\nTimeout: 30', 'The cluster is fine\nNodes: 3'])('%j is no list', text => {
  expect(said(absent, text)).toMatch(/^yes/)
})

describe.skipIf(!findBrowser())('with a browser', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  test.for(['<button>Load more</button>', '<a href="/alarms?page=2">Older</a>'])('%s is not followed', async after => {
    const result = await siteReader(browser)({ '/alarms': table + after }, { absent: 'critical' })
    expect(verdictOf(result)).toMatch(/^unknown: may have more rows/)
    expect(judged(noneOf, result.output).answer).toBeNull()
    expect(result.asked).toEqual(['/alarms'])
  })

  test.for([
    [
      `document.querySelector('table').insertRow().innerHTML = '<td>b1<td>critical'`,
      /^unknown: .* a scroll to the end/,
    ],
    ['', /^yes/],
  ] as const)('a long table that does %j at the end of a scroll', async ([script, verdict]) => {
    const page = `<style>td { height: 900px }</style>${table}<script>onscroll = () => { ${script} }</script>`
    expect(verdictOf(await siteReader(browser)({ '/alarms': page }, { absent: 'critical' }))).toMatch(verdict)
  })
})
