// A table includes its further pages, and nothing but a pager is clicked to get there.
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import type { Purpose } from '../../../../harness/source-result.ts'
import { siteReader, verdictOf } from './judged.ts'

describe.skipIf(!findBrowser()).concurrent('with a browser', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  const read = siteReader(browser)

  const table = (...rows: string[]): string =>
    `<h1>Alarms</h1><table><tr><th>Severity<th>Text${rows.map(row => `<tr><td>${row}`).join('')}</table>`
  const linked = {
    '/alarms': `${table('Info<td>Administrator logged in')}<nav>Page 1 of 2 <a href=/alarms/2 rel=next>Next page</a></nav>`,
    '/alarms/2': table('Critical<td>Heartbeat lost'),
  }
  const noCritical = { expect: 'Alarms', absent: 'Critical' }

  test('an alarm on the second page is seen, and the tab returns to the first', async () => {
    const result = await read(linked, noCritical)
    expect([result.answer, result.asked]).toEqual([false, ['/alarms', '/alarms/2', '/alarms']])
  })

  test.for([
    `${table('Info<td>Started')}<p>Seite 1 von 6`,
    `${table('Info<td>Started')}<p><a href="?page=2">Weiter</a>`,
    table('Info<td>Started', '<s>Critical</s><td><s>Lost</s>'),
    table('Info<td>Started<tr style="text-decoration: line-through"><td>Critical<td>Lost'),
  ])('a table that may lack rows proves no absence: %s', async html => {
    const { answer } = await read({ '/': html }, { cell: { row: { Severity: ['Critical'] } }, count: 0 })
    expect(answer).toBeNull()
  })

  test('a compared value has all pages, but an expected text needs none', async () => {
    const [compared, expected] = await Promise.all([
      read(linked, {}, { isValue: true }),
      read(linked, { expect: 'Alarms' }),
    ])
    expect([compared.value, expected.asked]).toEqual([expect.stringContaining('Critical Heartbeat lost'), ['/alarms']])
  })

  /** Three pages of one row, which arrives after the pager has moved. The second is shown first. */
  const scripted = (total: number): string => `<div id=rows></div><div class=pagination id=pager></div><script>
    (show = page => {
      fetch('/shown/' + page)
      pager.innerHTML = '<span class=pagination-total>${total} in all</span> ' + [1, 2, 3].map(to =>
        '<button onclick=show(' + to + ') aria-current=' + (to === page) + '>' + to + '</button>').join('')
      setTimeout(() => rows.innerHTML = '${table("Info<td>Event ' + page + '")}', rows.innerHTML ? 300 : 0)
    })(2)</script>`

  test('pages are read from the first, and the GUI is left on the one that it showed', async () => {
    const { value, answer, asked } = await read({ '/': scripted(3) }, { cell: { column: 'Text' }, count: 3 })
    expect([answer, value, asked.at(-1)]).toEqual([true, 'Event 1\nEvent 2\nEvent 3', '/shown/2'])
  })

  test('rows that are missing against the stated total prove no absence, also with `only`', async () => {
    expect(verdictOf(await read({ '/': scripted(4) }, { only: 'Event', absent: 'Critical' }))).toBe(
      'unknown: showed a table that has 4 rows, of which 3 were read',
    )
  })

  const erase = `onclick="fetch('/erase')"`
  const unknownPager =
    'unknown: showed a table that has further pages, and a pager that Haywire does not know: add steps that show all rows'

  test.for([
    [`Step 1 of 3 <button ${erase}>Next</button>`, expect.stringMatching(/^unknown: may have more rows/)],
    [`<ul class="pager wizard"><li class=next><a href=# ${erase}>Next</a></ul>`, 'yes'],
    [`Page 1 of 3 <button ${erase}>Next</button>`, unknownPager],
    [
      '<form action=/erase method=post><div class=pagination>Page 1 of 3 <button class=next>›</button></div></form>',
      unknownPager,
    ],
    [
      '<nav>Page 1 of 500 <a rel=next href=/2>›</a></nav>',
      'unknown: showed a table that has more pages than can be read in time, or than 100: filter it, or set `timeout`',
    ],
  ])('nothing is clicked in %s', async ([below, verdict]) => {
    const result = await read({ '/': `${table('Info<td>Started')}<div>${below}</div>` }, noCritical)
    expect([verdictOf(result), result.asked]).toEqual([verdict, ['/']])
  })

  test('a pager that leads to no rows proves nothing', async () => {
    const result = await read({ ...linked, '/alarms/2': '<h1>Oops</h1>' }, { ...noCritical, timeout: '8s' })
    expect(result.answer).toBe(null)
  })

  test('the pager of another table is left alone', async () => {
    const page = `<section><table><tr><th>Node<th>State<tr><td>a<td>up</table></section><section>${linked['/alarms']}</section>`
    const { answer, asked } = await read({ '/': page }, { cell: { column: 'State' }, equals: 'up' })
    expect([answer, asked]).toEqual([true, ['/']])
  })

  test.for<[object, Purpose]>([
    [{ extract: 'Version (.+)' }, { isValue: true }],
    [{ only: '^Version', absent: 'unknown' }, {}],
  ])('a table that %j leaves out need not be whole', async ([keys, purpose]) => {
    const page = `<p>Version 2.4${table('Info<td>Started')}<p>Page 1 of 500`
    expect(verdictOf(await read({ '/': page }, keys, purpose))).toBe('yes')
  })

  test('`xpath` reads the markup, but not of a page that has further ones', async () => {
    const keys = { xpath: '//td[1]', equals: 'Info' }
    const results = await Promise.all([read({ '/': table('Info<td>Started') }, keys), read(linked, keys)])
    expect(results.map(({ answer }) => answer)).toEqual([true, null])
  })
})
