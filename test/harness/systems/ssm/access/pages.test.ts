// A page is read by its text, whatever its markup. A server's own GUI is at its address and the GUI's port.
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { PageReader } from '../../../../../harness/access/browser/page-reader.ts'
import { readEvents } from '../../../../../harness/systems/ssm/access/pages/event-log.ts'
import { readHaPage } from '../../../../../harness/systems/ssm/access/pages/high-availability.ts'
import { urlAt } from '../../../../../harness/systems/ssm/access/server-at.ts'
import { memoryTarget } from '../../../../memory-cluster.ts'

const words = {
  normal: 'Normal',
  sentence: 'The status of the high availability cluster is normal.',
  figures: ['7.62 GB', '7.70 GB', '8-202006'],
}

/** The same words as in the documents, in two applications that have no markup in common. */
const applications = {
  'tiles and lists': `
    <nav><a role=tab>Host</a> <a role=tab>Event Logs</a></nav>
    <div><b>${words.normal}</b><p>${words.sentence}</p></div>
    <h2>Heartbeat</h2><p>Connection status: <em>Connected</em></p>
    <p>VIP 10.10.10.12</p>
    <div style="display:flex;gap:200px">
      <ul><li>Active Server<li>public address (10.10.10.5)<li>primary-node (192.168.1.4)<li><button>Active</button></ul>
      <ul><li>Standby Server<li>public address (10.10.10.10)<li>secondary-node (192.168.1.5)<li><button>Standby</button></ul>
    </div>
    <h2>System Information</h2>
    <div style="display:flex;gap:200px">
      <dl><h3>Active Server</h3><dt>Physical Memory<dd>7.62 GB<dt>Disk Space<dd>7.70 GB<dt>Current Version<dd>8-202006</dl>
      <dl><h3>Standby Server</h3><dt>Physical Memory<dd>--<dt>Disk Space<dd>--<dt>Current Version<dd>--</dl>
    </div>`,
  'spans in a grid': `
    <style>x-row { display: grid; grid-template-columns: 1fr 1fr } x-row > * { display: block; padding: 4px 40px }</style>
    <x-row><button>Host</button><button>Event Logs</button></x-row>
    <x-row><span><i>${words.normal}</i> <i>${words.sentence}</i></span><span><h4>Heartbeat</h4>Connection status: Connected</span></x-row>
    <x-row><span>VIP 10.10.10.12</span></x-row>
    <x-row><span>Active Server</span><span>Standby Server</span></x-row>
    <x-row><span>public address (10.10.10.5)</span><span>public address (10.10.10.10)</span></x-row>
    <x-row><span>primary-node (192.168.1.4)</span><span>secondary-node (192.168.1.5)</span></x-row>
    <x-row><span>Active</span><span>Standby</span></x-row>
    <x-row><span>Active Server</span><span>Standby Server</span></x-row>
    ${['Physical Memory', 'Disk Space', 'Current Version']
      .map((label, row) => `<x-row><span>${label} ${words.figures[row]}</span><span>${label} --</span></x-row>`)
      .join('')}`,
}

describe.skipIf(findBrowser() === undefined)('High Availability Status', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())
  const signal = new AbortController().signal

  test.each(Object.entries(applications))('as %s', async (_, html) => {
    const page = await (await browser.launched()).newPage()
    await page.setContent(html)
    expect(readHaPage(await new PageReader(page, { within: '10s' }).look(signal))).toEqual({
      cluster: 'Normal',
      message: words.sentence,
      heartbeat: 'Connected',
      vip: '10.10.10.12',
      active: {
        node: 'primary-node',
        publicAddress: '10.10.10.5',
        heartbeatAddress: '192.168.1.4',
        role: 'Active Server',
        state: 'Active',
      },
      standby: {
        node: 'secondary-node',
        publicAddress: '10.10.10.10',
        heartbeatAddress: '192.168.1.5',
        role: 'Standby Server',
        state: 'Standby',
      },
      tabs: ['Host', 'Event Logs'],
      systemInformation: {
        active: { memory: '7.62 GB', disk: '7.70 GB', version: '8-202006' },
        standby: { memory: '--', disk: '--', version: '--' },
      },
    })
  })

  test('is not taken for another page', async () => {
    const page = await (await browser.launched()).newPage()
    await page.setContent('<h1>High Availability</h1><p>Normal</p>')
    expect(readHaPage(await new PageReader(page, { within: '10s' }).look(signal))).toBeUndefined()
  })
})

describe.skipIf(findBrowser() === undefined)('Event Logs', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  const rows = [
    ['2026-Dec-21 21:09:42', 'Info', 'primary-node joined'],
    ['2026-Dec-21 21:09:33', 'Info', 'secondary-node is now the active server'],
  ]
  test.each([
    ['a table', `<table>${rows.map(row => `<tr>${row.map(cell => `<td>${cell}`).join('')}`).join('')}</table>`],
    ['lines', rows.map(row => `<div>${row.join(' ')}</div>`).join('')],
    ['boxes', rows.map(row => `<div>${row.map(cell => `<span><i>${cell}</i></span> `).join('')}</div>`).join('')],
  ])('as %s beside other things', async (_, list) => {
    const page = await (await browser.launched()).newPage()
    await page.setContent(`<p>Last login: 2026-Dec-20 08:00:00</p><div style="display:flex;align-items:center"><h1 style="height:200px">Users</h1>
      <div>${list}</div><table><tr><td>Uptime<td>0 days</table></div>`)
    const seen = await new PageReader(page, { within: '10s' }).look(new AbortController().signal)
    expect(readEvents(seen)).toEqual(rows.map(row => row.join(' ')))
  })
})

test.each([
  ['10.10.10.5', 'https://10.10.10.12', 'https://10.10.10.5'],
  ['10.10.10.5', 'https://cluster.example:8443/', 'https://10.10.10.5:8443'],
  ['fd00::5', 'https://[fd00::12]:8443', 'https://[fd00::5]:8443'],
])('the GUI of %s where that of the cluster is %s', (address, url, own) => {
  expect(urlAt(address, { gui: { ...memoryTarget.gui, url } })).toBe(own)
})
