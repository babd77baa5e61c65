// The same words are read, filled in and pressed alike, whatever a page is made of.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { PageReader } from '../../../../harness/access/browser/page-reader.ts'
import type { Phrase } from '../../../../harness/access/browser/phrases.ts'
import { Seen } from '../../../../harness/access/browser/page-query.ts'

const signal = new AbortController().signal

const settings: [label: string, value: string][] = [
  ['Cluster name', 'expc-cluster.apolo.local'],
  ['TLS verification mode', '<select><option>Enforce<option selected>Permissive</select>'],
  ['Cause', ''],
  ['Peer 1 address', '<input value="expc01.apolo.local"> ✔ Certificate: Valid ✔ Clustering: This system'],
  ['Cluster database status', '<img src="data:," width="9" height="9" alt="Active">'],
]
const heads = ['', '名称', '物理机IP', '启用状态', '就绪状态']
const hosts = [
  ['<input type="checkbox">', '物理机C', '172.20.14.251', '<i>●</i> 启用', '已连接'],
  ['<input type="checkbox">', '物理机B', '172.20.14.215', '<i>●</i> 维护模式', ''],
  ['<input type="checkbox">', '物理机A', '172.20.13.239', '<i>●</i> 启用', '连接中'],
]
const menu = '<a href="clustering">Clustering</a> <a href="hosts">物理机</a>'
const below = '<footer>共 <b>3</b> 条 <span>Status</span></footer>'

/** Three pages, made in another manner each time. */
type Site = Record<'login' | 'clustering' | 'hosts', string>

const tables: Site = {
  login: `<form action="clustering"><label for="u">Username</label><input id="u"> <label>Password <input type="password"></label>
    <input type="submit" value="Login"></form>`,
  clustering: `${menu}<h1>Clustering</h1><table>${settings.map(([label, value]) => `<tr><th>${label}:</th><td>${value}</td></tr>`).join('')}</table>${below}`,
  hosts: `${menu}<table><thead><tr>${cells('th', heads)}</tr><tr>${cells(
    'td',
    heads.map(() => '<input>'),
  )}</tr></thead>
    <tbody>${hosts.map(host => `<tr>${cells('td', host)}</tr>`).join('')}</tbody></table>
    <table><tr>${cells('th', heads)}</tr><tr>${cells('td', ['', '镜像仓库', '172.20.13.1', '启用', '已连接'])}</tr></table>${below}`,
}

const lists: Site = {
  login: `<h1>Login</h1><form action="clustering"><table><tr><td>Username<td><input><tr><td>Password<td><input type="password"></table>
    <button><img src="data:," alt="key"> Login</button></form>`,
  clustering: `${menu}<dl>${settings.map(([label, value]) => `<dt>${label} *</dt><dd>${value}</dd>`).join('')}</dl>${below}`,
  // As libraries do it whose heads stay while the rows are scrolled.
  hosts: `<style>table { table-layout: fixed; width: 900px }</style>${menu}<table><tr>${cells('th', heads)}</tr></table>
    <div><table>${hosts.map(host => `<tr>${cells('td', host)}</tr>`).join('')}</table></div>${below}`,
}

const boxes: Site = {
  login: `<form action="clustering"><input placeholder="Username"><input placeholder="Password" type="password"><button>LOGIN</button></form>`,
  clustering: `<style>.pair { display: flex } .pair > * { width: 300px }</style>${menu}
    ${settings.map(([label, value]) => `<div class="pair"><span>${label}</span><div>${value}</div></div>`).join('')}${below}`,
  hosts: `<style>.row { display: grid; grid-template-columns: 30px repeat(4, 150px) }</style><nav>${menu}</nav>
    <section>${[heads, ...hosts].map(line => `<div class="row">${cells('div', line)}</div>`).join('')}</section>${below}`,
}

/** One document whose routes are behind its hash; a script draws them, some time after they were asked for. */
const application = `<main></main><script>
  const routes = ${JSON.stringify(boxes).replaceAll('<', '\\u003c')}
  const draw = () => setTimeout(() => {
    document.querySelector('main').innerHTML = (routes[location.hash.slice(2)] ?? routes.login)
      .replace(/<button>(.*?)<.button>/, '<div style="cursor: pointer" onclick="location.hash = \\'#/clustering\\'"><b>$1</b></div>')
      .replace(/href="/g, 'href="#/')
  }, 300)
  addEventListener('hashchange', draw)
  draw()
</script>`

function cells(tag: string, texts: string[]): string {
  return texts.map(text => `<${tag}>${text}</${tag}>`).join('')
}

const sites: Record<string, Site> = { tables, lists, boxes, application: { ...boxes, login: application } }

describe.skipIf(findBrowser() === undefined)('a page made of', () => {
  const browser = new KeptBrowser()
  const server = createServer((request, response) => {
    const [, site = '', name = ''] = new URL(request.url ?? '', 'http://localhost').pathname.split('/')
    const body = sites[site]?.[name as keyof Site]
    response.writeHead(body ? 200 : 404, { 'content-type': 'text/html; charset=utf-8' }).end(body)
  })
  let page: Page

  beforeAll(async () => {
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    page = await (await browser.launched()).newPage()
  }, 60_000)
  afterAll(async () => {
    await browser.close()
    server.close()
  }, 60_000)

  // The host may be busy; a page itself needs a tenth of a second.
  test.each(Object.keys(sites))('%s', { timeout: 180_000 }, async site => {
    const reader = new PageReader(page, { within: '60s' })
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${site}/login`)
    await reader.fill('Username', 'admin', signal)
    await reader.fill(/密码|Password/, 'secret', signal)
    await reader.press('Login', signal)
    const clustering = {
      name: 'Cluster name',
      tls: 'TLS verification mode',
      cause: 'Cause',
      peer: 'Peer 1 address',
      database: 'Cluster database status',
      peer2: 'Peer 2 address',
    }
    const shown = await reader.until(
      'the peers',
      seen => (seen.shows('Cause') ? seen.values(clustering) : undefined),
      signal,
    )
    expect(shown).toEqual({
      name: 'expc-cluster.apolo.local',
      tls: 'Permissive',
      cause: '',
      peer: 'expc01.apolo.local ✔ Certificate: Valid ✔ Clustering: This system',
      database: 'Active',
      peer2: undefined,
    })
    await reader.fill('TLS verification mode', 'Enforce', signal)
    await reader.until(
      'the other mode',
      seen => seen.values({ tls: 'TLS verification mode' }).tls === 'Enforce' || undefined,
      signal,
    )
    await reader.press('物理机', signal)
    const columns = { address: '物理机IP', enabled: '启用状态', ready: '就绪状态' }
    expect(await reader.until('the hosts', seen => seen.rows(columns), signal)).toEqual([
      { address: '172.20.14.251', enabled: '● 启用', ready: '已连接' },
      { address: '172.20.14.215', enabled: '● 维护模式', ready: '' },
      { address: '172.20.13.239', enabled: '● 启用', ready: '连接中' },
    ])
    await reader.tick('172.20.14.215', signal)
    const ticked = () => [...document.querySelectorAll<HTMLInputElement>('[type=checkbox]')].map(box => box.checked)
    expect(await page.evaluate(ticked)).toEqual([false, true, false])
  })

  test('that re-renders meanwhile', { timeout: 180_000 }, async () => {
    const reader = new PageReader(page, { within: '60s' })
    await page.goto('about:blank')
    await page.setContent(`<main></main><script>
      let pressed = 0
      const draw = () => {
        document.querySelector('main').innerHTML = '<p>Pressed: ' + pressed + '</p><button onclick="pressed += 1">Save</button>'
      }
      draw()
      const drawing = setInterval(draw, 5)
      setTimeout(() => clearInterval(drawing), 1000)
    </script>`)
    await reader.press('Save', signal)
    await page.evaluate('draw()')
    await reader.until('one', seen => seen.values({ pressed: 'Pressed' }).pressed === '1' || undefined, signal)
  })
})

test('of several things that say the same, none is pressed', () => {
  const button = (ref: string, url?: string): Phrase => ({
    text: 'Restart',
    role: url ? 'link' : 'button',
    box: { x: 0, y: 0, width: 9, height: 9 },
    path: [],
    ref,
    ...(url ? { url } : {}),
  })
  expect(() => new Seen([button('e1'), button('e2')]).button('Restart')).toThrow(
    'the page has 2 buttons or links labelled Restart',
  )
  expect(new Seen([button('e1', '/restart'), button('e2', '/restart')]).button('Restart')?.ref).toBe('e1')
})

test('a star is a field’s own where it stands on its line', () => {
  const phrase = (text: string, y: number, role = 'text'): Phrase => ({
    text,
    role,
    box: { x: 0, y, width: 9, height: 9 },
    path: [],
  })
  const page = new Seen([
    phrase('Password', 0),
    phrase('*', 0),
    phrase('', 0, 'textbox'),
    phrase('Name *', 20),
    phrase('', 20, 'textbox'),
    phrase('Note', 40),
    phrase('', 40, 'textbox'),
  ])
  expect(['Password', 'Name', 'Note', 'Missing'].filter(label => page.isStarred(label))).toEqual(['Password', 'Name'])
})
