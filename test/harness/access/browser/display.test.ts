// A page reads as it is displayed, and an action needs one control with the whole name.
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { choose, type Wanted } from '../../../../harness/access/browser/display/choose.ts'
import { displayOf, type Display } from '../../../../harness/access/browser/display/display.ts'
import { elementOf } from '../../../../harness/access/browser/display/parts.ts'
import { maskedTextOf, offeredOn, textOf, uncheckedOn } from '../../../../harness/access/browser/display/text.ts'
import { isSameValue } from '../../../../harness/access/browser/entries.ts'
import { logOut } from '../../../../harness/access/browser/logout.ts'
import { enterValue } from '../../../../harness/access/browser/operate.ts'
import { PageReader } from '../../../../harness/access/browser/page-reader.ts'
import { untilEnd } from '../../../until-end.ts'

const box = '<input type=checkbox>'
const ticked = '<input type=checkbox checked>'
const button = '<button>Delete</button>'
const meant = '<button id=meant>Delete</button>'
const tr = (row: string): string => `<tr>${row.startsWith('<t') ? '' : '<td>'}${row.replaceAll('|', '<td>')}`
const table = (...rows: string[]): string => `<table>${rows.map(tr).join('')}</table>`
const flex = (...cells: string[]): string =>
  `<div style="display:flex;gap:9px;align-items:center"><div>${cells.join('</div><div>')}</div></div>`

test.each([
  ['aa-bb-cc-00-11-22', 'AA:BB:CC:00:11:22', true],
  ['abcd1234', 'ABCD-1234', true],
  ['1500', '1,500.0', true],
  ['30', '30 s', true],
  ['15', '1.5', false],
  ['12', '1-2', false],
  ['0', '', false],
  ['sales-vpn', 'salesvpn', false],
])('whether %j is only formatted as %j', (typed, held, isSame) => {
  expect(isSameValue(typed, held)).toBe(isSame)
})

describe.skipIf(!findBrowser())('with a browser', () => {
  const browser = new KeptBrowser()
  let page: Page
  let reader: PageReader
  beforeAll(async () => {
    page = await (await browser.launched()).newPage()
    reader = new PageReader(page, { within: '30s' })
  }, 60_000)
  afterAll(() => browser.close())

  async function showing(html: string): Promise<Display> {
    await page.setContent(html)
    return displayOf(page, untilEnd())
  }

  test.each([
    `<fieldset><legend></legend>${table('fw-1|Active', 'fw-2|Failed')}</fieldset>`,
    table('fw-1|Active', 'fw-2|<br>Failed'),
    table(`|${table('fw-1|Active', 'fw-2|Failed')}`),
    table('fw-1|Active', `fw-2|${table('|Failed')}`),
    table(`${box}|fw-1|Active`, `${box}|fw-2|Failed`),
    flex(box, 'fw-1', 'Active') + flex(box, 'fw-2', 'Failed'),
    '<div role=grid aria-label=Peers><div role=row><p>fw-1<p>Active</div><div role=row><p>fw-2<p>Failed</div></div>',
    table('|<p>fw-1 Active<p>fw-2 Failed'),
    '<p style=display:flex><b>fw-1</b><b>Active</b><p>fw-2 <i title=Failed></i>',
    'fw-1 <b>Active</b><br>fw-<mark>2</mark> Failed',
    '<p style=width:50px>fw-1 <b>Active</b><p>fw-2 <img alt=Failed src=data:,>',
    '<pre>fw-1 <b>Active</b>\nfw-2 Failed</pre>',
    '<div>fw-1 Active<div></div>fw-2 Failed</div>',
    '<p>fw-1 <input value=Active><p>fw-2 <select><option>Active<option selected>Failed</select>',
    'fw-1 Active<iframe srcdoc="fw-2 Failed"></iframe><iframe hidden srcdoc=Active></iframe>',
    '<p>fw-1 Active<p>fw-2 Failed <i style=opacity:0>Active</i><i style=position:absolute;left:-999px>Active</i>',
    '<p>fw-1 Active<details><summary>fw-2 Failed</summary>Active</details><p style=height:0;overflow:hidden>Active',
    '<p>fw-1 Active<p>fw-2 <s><b>Active</b></s> Failed',
    table('fw-1<br>fw-2|Active<br>Failed', '|'),
    `<form name=createRange>fw-1 Active<br>fw-2 Failed
      ${['matches', 'childNodes', 'nodeType', 'getAttribute'].map(name => `<input hidden name=${name}>`).join('')}`,
  ])('each peer is a line in %s', async html => {
    expect(textOf(await showing(html))).toBe('fw-1 Active\nfw-2 Failed')
  })

  const cross = '<i class="fa fa-times" style="padding:5px"></i>'
  test.each([
    [table('ha|<ul><li>east Active<li>west Failed</ul>|2'), 'ha east Active 2\nha west Failed 2'],
    [table('ha|east Active<br>west Failed|2'), 'ha east Active 2\nha west Failed 2'],
    [table('fw-2<br>10.0.0.2|Peer is not<br>in sync|2'), 'fw-2 10.0.0.2 Peer is not in sync 2'],
    [`${cross} In sync`, '✘ In sync'],
    ['<i class=material-icons>cancel</i> In sync', '✘ In sync'],
    ['<style>p:before { content: "✘" / "" }</style><p>In sync', '✘ In sync'],
    [`Saved <a href=#>${cross}</a> <button>✖</button>`, 'Saved (✖)'],
    [table('<th>Name<th>Role<th>Drain', `fw-2|Active|${cross}`), 'Name Role Drain\nfw-2 Active (✘)'],
  ])('the lists and icons of %s', async (html, text) => {
    expect(textOf(await showing(html))).toBe(text)
  })

  test('a cell that spans rows is on each of their lines', async () => {
    expect(textOf(await showing(table('<td rowspan=2>fw-2|eth0|Up', 'eth1|Down')))).toBe('fw-2 eth0 Up\nfw-2 eth1 Down')
  })

  test.each([
    [`<label>${box} Sync enabled</label>`, '[ ] Sync enabled', ['[ ] Sync enabled']],
    [`${ticked} Sync ${box} Alarms`, '[x] Sync [ ] Alarms', ['[ ] Alarms']],
    [`Sync ${box} Alarms ${ticked}`, 'Sync [ ] Alarms [x]', ['Sync [ ]']],
    [table(`Sync|${box}`, `Alarms|${ticked}`), 'Sync [ ]\nAlarms [x]', ['Sync [ ]']],
    [table(`${box}|Sync`), '[ ] Sync', ['[ ] Sync']],
    [table('<th>Enabled<th>Name<th>Port', `${box}|Sync|22`), 'Enabled Name Port\n[ ] Sync 22', ['[ ] Sync']],
    [table('<th>Name<th>Role<th>Drain', `fw-2|Active|${box}`), 'Name Role Drain\nfw-2 Active [ ]', []],
    [table(`${ticked}|fw-2|Active`), 'fw-2 Active [x]', []],
    ['<p><input type=checkbox hidden id=a><label for=a>Sync</label>', '[ ] Sync', ['[ ] Sync']],
    ['<label for=a>Sync</label><br><input type=checkbox id=a>', 'Sync [ ]', ['Sync [ ]']],
    ['<button aria-pressed=false>Sync</button>', '[ ] Sync', ['[ ] Sync']],
    ['Sync <button role=switch aria-checked=false></button>', 'Sync [ ]', ['Sync [ ]']],
    [flex('<h3>Sync</h3><p>Copies', box), 'Sync [ ]\nCopies', ['Sync [ ]']],
    ['Role <input type=radio> Active <input type=radio checked> Idle', 'Role [ ] Active [x] Idle', ['[ ] Active']],
  ])('the boxes of %s', async (html, text, unchecked) => {
    const display = await showing(html)
    expect([textOf(display), uncheckedOn(display)]).toEqual([text, unchecked])
  })

  test('only secrets are masked, in the text and in the controls', async () => {
    const display = await showing(
      table(
        'Edition:|<input value=Expired>',
        'Shared secret|<input value=tulip>',
        'API token|rose',
        'Password|<input type=password value=lily>',
        `Sync|${ticked}`,
        `<a href=/>Help</a>|${button}`,
      ),
    )
    const text = 'Edition: Expired\nShared secret tulip\nAPI token rose\nPassword ••••\nSync [x]\nHelp Delete'
    expect([textOf(display), maskedTextOf(display)]).toEqual([text, text.replaceAll(/tulip|rose/g, '…')])
    expect(offeredOn(display).map(control => Object.values(control).join(' '))).toEqual([
      'field Edition Expired',
      'field Shared secret …',
      'field Password ••••',
      'checkbox Sync [x]',
      'link Help',
      'button Delete',
    ])
  })

  const deleteDemo: Wanted = { action: 'click', name: 'Delete', beside: 'demo' }
  const onlyBeside = (name: string): string => `there is no "Delete" beside "demo", only beside "${name}"`
  const mention = '"demo" is not the name of its row; if you mean that row, write "sales"'
  const asSpare = `${mention} or "Spare: demo"`

  test.each<[string, Wanted, string]>([
    [table(`demo*|${button}`), deleteDemo, onlyBeside('demo*')],
    [table(`<a href=/>demo</a> *|${button}`), deleteDemo, onlyBeside('demo *')],
    [table('<th>Spare<th>Name<th>', `demo|sales|${button}`), deleteDemo, asSpare],
    [table('<th>Pool<th>Spare<th>', `*|demo|${button}`), deleteDemo, mention.replace('sales', 'Spare: demo')],
    [table('<th>Group<th>Pool name<th>', `demo|sales|${button}`), deleteDemo, `${mention} or "Group: demo"`],
    [table('Pool|Spare|', `sales|demo|${button}`), deleteDemo, asSpare],
    [table('<th><th>Pool<th>Spare', `${box}|sales|demo`), { action: 'tick', name: 'demo' }, asSpare],
    [table(`sales|demo|${button}`), deleteDemo, mention],
    [table(`sales<br>demo|${button}`), deleteDemo, mention],
    [flex('sales', 'demo', button), deleteDemo, mention],
    ['<table><tr onclick=""><td>sales<td>demo</table>', { action: 'click', name: 'demo' }, mention],
    [
      table('<th>Pool<th>Spare<th>Weight', 'sales|demo|<input>'),
      { action: 'fill', name: 'demo' },
      'there is no field "demo", only "sales"',
    ],
    [
      flex('a', '<button disabled>Delete</button>') + flex('b', button),
      { action: 'click', name: 'Delete' },
      '"Delete" matches 2 times, beside "a", "b"',
    ],
    [table(`demo-production|${button}`), deleteDemo, onlyBeside('demo-production')],
    [table(`<mark>demo</mark>-production|${button}`), deleteDemo, onlyBeside('demo-production')],
    [table(`<a href=/>demo</a>-production|${button}`), deleteDemo, onlyBeside('demo-production')],
    [table(`<b>demo</b> old|${button}`), deleteDemo, onlyBeside('demo old')],
    [table(`<a href=/>demo</a> (old)|${button}`), deleteDemo, onlyBeside('demo (old)')],
    [table('<th>Name<th>Spare<th>', `sales|demo|${button}`), deleteDemo, asSpare],
    [
      `<label>${box} Erase <a href=/>all</a></label>`,
      { action: 'tick', name: 'Erase' },
      'there is no checkbox or radio button "Erase", only "Erase all"',
    ],
    [table(`Demo|${button}`), deleteDemo, onlyBeside('Demo')],
    [`<fieldset><legend>demo</legend>${table(`sales|${button}`)}</fieldset>`, deleteDemo, onlyBeside('sales')],
    [`demo <a href=/>Edit</a><br>sales ${button}`, deleteDemo, onlyBeside('sales')],
    [`demo <a href=/>Edit</a> sales ${button}`, deleteDemo, onlyBeside('sales')],
    [flex('demo', `sales ${button}`), deleteDemo, onlyBeside('sales')],
    [table('demo|root|', `demo|sales|${button}`), deleteDemo, 'several rows show "demo"'],
    [table('demo|<button disabled>Delete</button>'), deleteDemo, '"Delete" beside "demo" is disabled'],
    [
      table('a|<a href=#>Delete</a>', 'b|<a href=#>Delete</a>'),
      { action: 'click', name: 'Delete' },
      '"Delete" matches 2 times, beside "a", "b"',
    ],
    [
      '<button><b>Delete</b> all</button>',
      { action: 'click', name: 'Delete' },
      'there is no button or link "Delete", only "Delete all"',
    ],
    ['Name server <input>', { action: 'fill', name: 'Name' }, 'there is no field "Name", only "Name server"'],
    ['<p>Name <input><p>Name <input>', { action: 'fill', name: 'Name' }, '"Name" matches 2 times'],
    [
      table(`${box}|vm-1.old`),
      { action: 'tick', name: 'vm-1' },
      'there is no checkbox or radio button "vm-1", only "vm-1.old"',
    ],
    [table(`bob|${box}|${box}`), { action: 'tick', name: 'bob' }, '"bob" matches 2 times, beside "bob"'],
  ])('nothing is chosen on %s', async (html, wanted, message) => {
    const display = await showing(html)
    expect(() => choose(wanted, display)).toThrow(new Error(message))
  })

  test.each<[string, Wanted]>([
    [table(`sales|demo|${button}`, `demo|sales|${meant}`), deleteDemo],
    [table('<th>#<th>Status<th>Pool<th>', `1|Draining|● demo|${meant}`), deleteDemo],
    [flex('<nav>Pools</nav>', `demo ${meant}`), deleteDemo],
    [table(`${meant}|1|up|demo`), deleteDemo],
    [table(`<td rowspan=2>fw-1|sales|${button}`, `demo|${meant}`), deleteDemo],
    [table(`fw-1|up|sales ${button}<br>demo ${meant}`), deleteDemo],
    [
      table('<th>Name<th>Spare<th>', `demo|sales|${button}`, `sales|demo|${meant}`),
      { ...deleteDemo, beside: 'Spare: demo' },
    ],
    [table(`demo-production|${button}`, `demo<br>10.0.0.1|${meant}`), deleteDemo],
    [`sales ${button}<br>demo - <a href=/>Edit</a> ${meant}`, deleteDemo],
    [flex('sales', '1 user', button) + flex('demo', '2 users', meant), deleteDemo],
    [table('demo|<a id=meant title=Delete>✕</a>'), deleteDemo],
    [table('demo|<a id=meant href=#><img alt=Delete src=data:,></a>'), deleteDemo],
    [table('demo|<button id=meant aria-label=Delete style=opacity:0>×</button>'), deleteDemo],
    [`${button}<div aria-modal=true>${meant}</div>`, { action: 'click', name: 'delete' }],
    [`${box} Erase <input type=checkbox id=meant> Sync`, { action: 'tick', name: 'Sync' }],
    [table('Name server|<input>', 'Name †|* <input id=meant>'), { action: 'fill', name: 'Name' }],
    ['<div>Port</div><input><div>Name:</div><input id=meant>', { action: 'fill', name: 'Name' }],
  ])('the right control is chosen on %s', async (html, wanted) => {
    const element = await elementOf(choose(wanted, await showing(html)).part)
    expect(await element?.getAttribute('id')).toBe('meant')
  })

  test.each([
    ['Off', 'there is no option "Off", only "Offline", "On"'],
    ['On', 'the option "On" matches 2 times'],
  ])('the option %s is not selected', async (option, message) => {
    await showing('<select><option>On<option>Offline<option>On</select>')
    const list = await page.waitForSelector('select')
    await expect(enterValue(list, option, { signal: untilEnd(), timeout: 0 })).rejects.toThrow(message)
  })

  const go = '<button onclick="document.title = `sent`">Go</button>'
  async function sending(html: string): Promise<string> {
    await showing(html + go)
    await reader.tick('Sync', untilEnd())
    await reader.fill('Name', 'demo', untilEnd())
    await reader.press('Go', untilEnd())
    return page.title()
  }
  const form = (field: string): string => `<p><input type=checkbox id=sync> Sync<p>Name <input ${field}>`

  test.each([
    [form('maxlength=3'), 'the page cut "Name" to 3 characters'],
    [form('onchange="value += `-production`"'), 'the page put another value into "Name"'],
    [form('oninput="sync.checked = false"'), 'the page cleared "Sync" again'],
    [
      `${table(`${box}|Sync|up`, `${ticked}|sales|up`)}Name <input>`,
      'other rows are selected too: "sales"; add `tick` or `untick` for each',
    ],
  ])('the form %s is not sent', async (html, message) => {
    await expect(sending(html)).rejects.toThrow(message)
    expect(await page.title()).toBe('')
  })

  test('a form that only formats a value is sent', async () => {
    expect(await sending(form('onchange="value = value.toUpperCase()"'))).toBe('sent')
  })

  test('a styled box is ticked through its label, and only once', async () => {
    await showing('<label><input type=checkbox hidden> Sync</label>')
    for (const _ of [1, 2]) await reader.tick('Sync', untilEnd())
    expect(await page.isChecked('input')).toBe(true)
  })

  test('a row that moves while a spinner covers it is looked up again', async () => {
    const row = '|<button onclick="document.title = this.closest(`tr`).cells[0].innerText">Delete</button>'
    await showing(`${table(`<td id=a>demo${row}`, `<td id=b>sales${row}`)}<div id=c style=position:fixed;inset:0></div>
      <script>setTimeout(() => { a.innerText = 'sales'; b.innerText = 'demo'; c.remove() }, 300)</script>`)
    await reader.press('Delete', untilEnd(), { beside: 'demo' })
    expect(await page.title()).toBe('demo')
  })

  const out = '<button onclick="document.title = `out`">Log out</button>'
  test.each([
    [`<ul hidden><li>${out}</ul>`, 'out'],
    [table(`ACME|${out}`), 'out'],
    [out + out, ''],
    [out.replace('Log out', 'Log out all users'), ''],
    [table('<th>User<th>', `bob|${out}`), ''],
    [`<h1>Sessions</h1>${table(`bob|${out}`)}`, ''],
    [`<ul><li>bob ${out}</ul>`, ''],
  ])('the logout on %s', async (html, title) => {
    await showing(html)
    await logOut(page, reader, untilEnd())
    expect(await page.title()).toBe(title)
  })
})
