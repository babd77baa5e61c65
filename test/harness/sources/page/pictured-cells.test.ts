// A cell has its title, class and colour, and a step chooses from a list that a script draws.
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { siteReader, verdictOf } from './judged.ts'

describe.skipIf(!findBrowser()).concurrent('with a browser', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())
  const read = siteReader(browser)

  const dot = (colour: string): string =>
    `<span class=status-error style="display:inline-block;width:8px;height:8px;background:${colour}"></span>`
  const hardware = { '/': `<h1>Hardware</h1><table><tr><th>Component<th>Status<tr><td>PSU 2<td>${dot('red')}</table>` }
  const cell = { row: 'PSU 2', column: 'Status' }

  test.for<[object, string]>([
    [{ attribute: 'colour', equals: 'green' }, 'no: showed colour of Status of PSU 2: red, expected green'],
    [
      { attribute: 'class', noneOf: 'status-error' },
      'no: showed class of Status of PSU 2: status-error, expected not status-error',
    ],
    [
      { equals: '' },
      'unknown: showed Status of PSU 2: (empty), but that value is only an icon or a colour: compare its `attribute`',
    ],
  ])('a red dot with %j', async ([keys, verdict]) => {
    expect(verdictOf(await read(hardware, { cell, ...keys }))).toBe(verdict)
  })

  test('`absent` cannot read the dot', async () => {
    const source = { expect: ['PSU 2'], absent: ['Failed', 'Fault'] }
    expect(verdictOf(await read(hardware, source))).toBe(
      'unknown: showed Status of PSU 2 only as an icon or a colour (red), which `absent` cannot read. Write ' +
        '`cell: { row: PSU 2, column: Status }, attribute: colour` with the healthy value in `equals`, ' +
        'or select a column with `cell`',
    )
  })

  test('the colours of a state are named, and those of the theme are not', async () => {
    const rows: [string, string[]][] = [
      [`<tr><td>${dot('#52c41a')} up`, ['green']],
      [`<tr><td>${dot('#d9d9d9')} off`, ['grey']],
      [`<tr><td>${dot('oklch(0.6 0.25 300)')}`, ['purple']],
      ['<tr><td><span style="background:#fffbe6;color:#faad14">slow</span>', ['orange']],
      ['<tr><td><svg width=9 height=9><rect width=9 height=9 fill=#ffcc17 /></svg>', ['yellow']],
      [`<tr style=background:#fff2f0><td>${dot('green')} up`, ['green', 'red']],
      ['<tr style=background:#f5f7fa><td style=color:#909399>stripe', []],
      ['<tr style=background:#e6f4ff><td><a href=/>selected</a>', []],
    ]
    const { output } = await read({ '/': `<table><tr><th>State${rows.map(([row]) => row).join('')}</table>` }, {})
    expect(output.layout?.tables[0]?.rows.map(({ cells }) => cells[0]?.colours)).toEqual(
      rows.map(([, colours]) => colours),
    )
  })

  test('an icon that is named after its shape is read by its title', async () => {
    const icon =
      '<span role=img aria-label=check-circle title=Running><svg width=14 height=14><circle cx=7 cy=7 r=7 fill=green /></svg></span>'
    const page = `<h1>Services</h1><table><tr><th>Service<th>Status<tr><td>Replication<td>${icon}</table>`
    const keys = {
      only: 'Replication',
      expect: ['Running', 'check-circle'],
      cell: { column: 'Status' },
      equals: 'Running',
    }
    expect(verdictOf(await read({ '/': page }, keys))).toBe('yes')
  })

  test('the title of a secret is not shown', async () => {
    const page = '<table><tr><th>User<th>Password<tr><td>admin<td title=violet904>viol…</table>'
    const { problem, value } = await read({ '/': page }, { cell: { row: 'admin' }, equals: 'x' })
    const titled = await read(
      { '/': page.replace('Password', 'SNMP community') },
      { cell: { column: 2 }, attribute: 'title', equals: 'x' },
    )
    expect([problem, value, titled.problem, titled.value].join()).not.toContain('viol')
  })

  const form = `<h1>New user</h1><label for=role>Role</label>
    <div style="position:relative;border:1px solid;width:200px;height:24px;cursor:pointer" onclick="list.hidden=false">
      <input id=role role=combobox readonly style="position:absolute;opacity:0;width:100%"><span id=chosen></span></div>
    <div id=list role=listbox hidden style="cursor:pointer" onclick="chosen.innerText=event.target.innerText;this.hidden=true">
      <div role=option>Viewer</div><div role=option>Operator</div></div>
    <button onclick="result.innerText=chosen.innerText+' created'">确 定</button><p id=result>`

  test.for([
    [form, 'yes'],
    [form.replace('Viewer', 'Operator'), 'unknown: failed (the option "Operator" matches 2 times)'],
    [
      form.replace('>Operator', '>Operators'),
      'unknown: failed (there is no option "Operator", only "Operators", "Viewer")',
    ],
    [form.replace('event.target', 'this.children[0]'), 'unknown: failed (the list did not take the option "Operator")'],
  ] as const)('an option is chosen only by its whole text: %#', async ([page, verdict]) => {
    const keys = { steps: [{ fill: 'Role', with: 'Operator' }, { click: '确定' }], expect: 'Operator created' }
    expect(verdictOf(await read({ '/': page }, keys, { isAction: true }))).toContain(verdict)
  })
})
