// The page of hosts is read by its facts. One in other words is unreadable, and one that does not load has failed.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { ZstackGui } from '../../../../../harness/systems/zstack/access/gui.ts'
import { statesIn, statusesIn, wordIn } from '../../../../../harness/systems/zstack/access/hosts.ts'
import { wordingFor } from '../../../../../harness/systems/zstack/labels.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'
import { attemptToRead } from '../../../../../harness/unreadable.ts'
import { noBrowser } from '../../../../no-browser.ts'
import { rewordingOf } from '../../../../stand-ins/rewording/rewording.ts'
import { page as words } from '../../../../stand-ins/zstack/choices.ts'
import { untilEnd } from '../../../../until-end.ts'

test("200 rewordings of the simulator's states give no other state", () => {
  const wording = wordingFor({})
  const read = [
    [words.hostStates, statesIn(wording)],
    [words.hostStatuses, statusesIn(wording)],
  ].flatMap(([shown, known]) =>
    Object.entries(shown).flatMap(([state, [, text]]) =>
      Array.from({ length: 200 }, (_, seed) => [state, wordIn(known, rewordingOf('zstack', seed + 1).phrase(text))]),
    ),
  )
  expect(read.filter(([state, word]) => word !== undefined && word !== state)).toEqual([])
})

const nodes = [1, 2].map(n => ({ name: `nfs-${n}`, addresses: { management: `10.0.0.${n}` } }))
const table = (...rows) =>
  `<a href=/>Hosts</a><table width=600>${rows.map((cells, row) => `<tr>${cells.map(cell => `<${row ? 'td' : 'th align=left'}>${cell}`).join('')}`).join('')}</table>`
const headings = ['Host IP', 'State', 'Status']
const unreadable = expect.objectContaining({ name: 'Unreadable' })

describe.skipIf(noBrowser)('in a browser', { timeout: 120_000 }, () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  async function hostsOn(html, { readings = {}, status = 200, kept = browser } = {}) {
    await using web = createServer((_, response) =>
      response.writeHead(status, { 'content-type': 'text/html' }).end(html),
    )
    await once(web.listen(0, '127.0.0.1'), 'listening')
    const target = { nodes, twin: true, readings, managementVm: { ui: `http://127.0.0.1:${web.address().port}` } }
    const gui = new ZstackGui(target, kept)
    try {
      const hosts = await gui.hosts(untilEnd())
      return hosts.map(host => [host.node, attemptToRead(() => host.state), attemptToRead(() => host.status)])
    } finally {
      await gui.close()
    }
  }

  const offline = table(headings, ['10.0.0.1', 'ENABLED', 'Connected'], ['10.0.0.2', 'enabled.', 'Offline'])

  test('an unknown word leaves the other columns readable', async () => {
    expect(await hostsOn(offline)).toEqual([
      ['nfs-1', 'Enabled', unreadable],
      ['nfs-2', 'Enabled', unreadable],
    ])
  })

  test("the target file's selector reads a column with another heading and other words", async () => {
    const own = ownReading.parse({ cell: { column: 'Link' }, means: { Disconnected: 'Offline' } })
    expect(await hostsOn(offline.replace('Status', 'Link'), { readings: { 'hosts-page.status': own } })).toEqual([
      ['nfs-1', 'Enabled', 'Connected'],
      ['nfs-2', 'Enabled', 'Disconnected'],
    ])
  })

  test('a stored session that has expired is replaced, although the menu shows at first', async () => {
    let valid = 'first'
    const application = `<body><script>
      const form = () => {
        document.body.innerHTML = '<label>Account <input></label><label>Password <input type=password></label><button>Log in</button>'
        document.querySelector('button').onclick = async () => (sessionStorage.token = await (await fetch('/login')).text(), menu())
      }
      const menu = () => {
        document.body.innerHTML = '<button>Hosts</button>'
        document.querySelector('button').onclick = async () => {
          const answer = await fetch('/hosts/' + sessionStorage.token)
          if (answer.ok) document.body.innerHTML = await answer.text()
          else delete sessionStorage.token, form()
        }
      }
      sessionStorage.token ? menu() : form()
    </script>`
    await using web = createServer(({ url }, response) => {
      const bodies = { '/': application, '/login': valid, [`/hosts/${valid}`]: offline }
      const body = url.startsWith('/zstack') ? '{"inventory":{"uuid":"1"}}' : bodies[url]
      response.writeHead(body ? 200 : 401, { 'content-type': 'text/html' }).end(body)
    })
    await once(web.listen(0, '127.0.0.1'), 'listening')
    const ui = `http://127.0.0.1:${web.address().port}`
    vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'secret')
    const managementVm = { ui, api: ui, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' }
    const gui = new ZstackGui({ nodes, twin: true, managementVm }, browser)
    expect(await gui.hosts(untilEnd())).toHaveLength(2)
    valid = 'second'
    expect(await gui.hosts(untilEnd())).toHaveLength(2)
    await gui.close()
  })

  test('a page that does not load, or has no hosts, has failed', async () => {
    await expect(hostsOn(offline, { status: 503 })).rejects.toMatchObject({ name: 'NoPage', message: 'http 503' })
    await expect(hostsOn(table(headings))).rejects.toMatchObject({ name: 'NoPage' })
  })

  test('an unknown menu is unreadable, unless the page has been read before', async () => {
    const other = '<a href=/>Servers</a>'
    await hostsOn(offline)
    await expect(hostsOn(other)).rejects.toMatchObject({ name: 'NoPage' })
    const kept = new KeptBrowser()
    onTestFinished(() => kept.close())
    await expect(hostsOn(other, { kept })).rejects.toEqual(unreadable)
  })
})
