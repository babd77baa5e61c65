// Pages are read by their visible text, so different markup gives the same result.
import { afterAll, beforeAll, expect, test } from 'vitest'
import { isInTouch } from '../../../../../harness/systems/expressway/peers.ts'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { readPage } from '../../../../../harness/access/browser/page-query.ts'
import {
  readAlarms,
  readBusyPeers,
  readClustering,
  readDenied,
  readTrusted,
  saidOn,
} from '../../../../../harness/systems/expressway/access/page-contents.ts'
import { wordingFor } from '../../../../../harness/systems/expressway/labels.ts'
import { noBrowser } from '../../../../no-browser.ts'

const browser = new KeptBrowser()
let page
beforeAll(async () => {
  page = await (await browser.launched()).newPage()
})
afterAll(() => browser.close())

async function seen(html) {
  await page.setContent(html)
  return readPage(page, { signal: new AbortController().signal, timeout: 20_000 })
}

const active = "✔ Certificate: Valid ✔ Clustering: Active as expc01 (Resolved 'expc01.apolo.local' as '10.15.13.15')"
const own = '✔ Certificate: Valid ✔ Clustering: This system'

test.skipIf(noBrowser).each([
  [
    'a form in a table',
    `<h1>Clustering</h1><form><table>
      <tr><th><label for=a>Peer 1 address</label><td><input id=a value=expc01.apolo.local> ${active}
      <tr><th><label for=b>Peer 2 address</label><td><input id=b value=10.15.13.16> ${own}
      <tr><th><label for=c>Peer 3 address</label><td><input id=c></table></form>
      <table><tr><th>Cluster database status<td>Active</table>`,
  ],
  [
    'blocks beside each other',
    `<h2>Clustering</h2>
      <div style="display:flex"><div style="width:200px">Peer 1 address *</div><div>† expc01.apolo.local ${active}</div></div>
      <div style="display:flex"><div style="width:200px">Peer 2 address *</div><div>† 10.15.13.16 ${own}</div></div>
      <div style="display:flex"><div style="width:200px">Cluster database status</div><div>Active</div></div>`,
  ],
])('System > Clustering, made of %s', async (_, html) => {
  expect(readClustering(await seen(html))).toEqual({
    peers: {
      'expc01.apolo.local': "Active as expc01 (Resolved 'expc01.apolo.local' as '10.15.13.15')",
      '10.15.13.16': 'This system',
    },
    certificates: { 'expc01.apolo.local': 'Valid', '10.15.13.16': 'Valid' },
    database: 'Active',
  })
})

test.skipIf(noBrowser)('IPv6 addresses of peers are read whole', async () => {
  const html = `<p>Peer 1 address <input value="2001:db8::15"> ${own}
    <p>Peer 2 address <input value="2001:db8::16"> ${own}
    <p>Cluster database status: Active`
  expect(Object.keys(readClustering(await seen(html)).peers)).toEqual(['2001:db8::15', '2001:db8::16'])
})

test.skipIf(noBrowser)('which states mean that a peer is connected', () => {
  expect(['This system', 'Active as expc01', 'Failed', 'Unknown', 'Inactive', 'not told'].map(isInTouch)).toEqual([
    true,
    true,
    false,
    false,
    false,
    false,
  ])
})

const alarm = id =>
  `<tr><td><input type=checkbox><td>Cluster failure<td>Raised<td>Warning<td>expc01<td><a href=#>${id}</a>`

test.skipIf(noBrowser)('Status > Alarms: each id once, none if there is no table', async () => {
  const table = `<table><tr><th><th>Alarm<th>State<th>Severity<th>Peer<th>ID${alarm(20006)}${alarm(20004)}${alarm(20004)}</table>`
  expect(readAlarms(await seen(`<h1>Alarms</h1>${table}`))).toEqual(['20004', '20006'])
  expect(readAlarms(await seen(`<h1>Alarms</h1>${table.replace('>ID', '>Alarm ID')}`))).toEqual(['20004', '20006'])
  const nameless = await seen(`<h1>Alarms</h1>${table.replace('>ID', '>Number')}`)
  expect(() => readAlarms(nameless)).toThrow('the alarms on the page have no ID')
  expect(readAlarms(await seen('<h1>Alarms</h1><p>There are no alarms raised on this system.'))).toEqual([])
  expect(readAlarms(await seen('<h1>Overview</h1><a href=#>Alarms</a>'))).toBeUndefined()
})

test.skipIf(noBrowser).each([
  ['callStatus', 'Call status'],
  ['registrationsByDevice', 'Registrations by device'],
] as const)('%s: the peers that are credited with work, and nothing from an error page', async (list, title) => {
  const peersOn = async (html: string) => readBusyPeers(await seen(html), list, wordingFor({}))
  const rows = ['expc01', 'expc03', 'expc01'].map(peer => `<tr><td>SIP<td>10.0.0.9<td>${peer}`).join('')
  const table = `<table><tr><th>Protocol<th>Address<th>Peer${rows}</table>`
  expect(await peersOn(`<h1>${title}</h1>${table}`)).toEqual(['expc01', 'expc03'])
  expect(await peersOn(`<h1>${title}</h1>`)).toEqual([])
  expect(await peersOn(`<h1>Internal Server Error</h1><a href=#>${title}</a>`)).toBeUndefined()
})

test.skipIf(noBrowser)('Configuration > Registration > Deny List: the names', async () => {
  const table =
    '<table><tr><th>Description<th>Pattern type<th>Pattern string<tr><td>one<td>Exact<td>hw-1<tr><td>two<td>Exact<td>hw-2</table>'
  expect(readDenied(await seen(table))).toEqual(['hw-1', 'hw-2'])
})

test.skipIf(noBrowser)('Maintenance > Security > Trusted CA certificate: the subjects', async () => {
  const head = '<h1>Trusted CA certificate</h1>'
  const table = `<table><thead><tr><th scope=col><th scope=col>Subject<th scope=col>Issuer<th scope=col>Expiration date<tbody>
    <tr><td><input type=checkbox aria-label="Select CN=Lab CA"><td>CN=Lab CA<td>CN=Lab CA<td>Jan 1 2036
    <tr><td><input type=checkbox aria-label="Select CN=Other CA"><td>CN=Other CA<td>CN=Root<td>Jan 1 2036</table>`
  expect(readTrusted(await seen(`${head}${table}`))).toEqual(['CN=Lab CA', 'CN=Other CA'])
  expect(readTrusted(await seen(head))).toEqual([])
  expect(readTrusted(await seen('<h1>Server certificate</h1>'))).toBeUndefined()
})

test.skipIf(noBrowser)('a page of plain cells, without a heading, a label or a head of a column', async () => {
  const bar = said => `<table><tr><td>${said}</table>`
  const table = `<div>Alarms</div><table><tr><th colspan=4>Alarms<tr><td><b>Alarm</b><td><b>Severity</b><td><b>Peer</b><td><b>ID</b>
    <tr><td>Cluster failure<td>Warning<td>expc01<td><a href=#>20004</a><tr><td>Database failure<td>Warning<td>expc01<td><a href=#>20006</a></table>`
  expect(readAlarms(await seen(table))).toEqual(['20004', '20006'])
  expect(saidOn(await seen(bar('<b>Success</b>: Saved')))).toBe('Success: Saved')
  expect(saidOn(await seen(bar('<b>Failed</b>: The address is not valid')))).toBe('Failed: The address is not valid')
  expect(saidOn(await seen('<p role=status>Saved</p>'))).toBe('Saved')
  expect(saidOn(await seen('<a href=#>Failed calls</a>'))).toBe('')
  expect(readDenied(await seen('<div>Registration Deny List</div><p>Records: 0'))).toEqual([])
})

test.skipIf(noBrowser)('content below an empty list is not read as entries', async () => {
  const table = '<h1>Deny List</h1><table><tr><th>Description<th>Pattern type<th>Pattern string</table>'
  expect(readDenied(await seen(`${table}<dl><dt>User<dd>admin<dt>System host name<dd>expc01</dl>`))).toEqual([])
})
