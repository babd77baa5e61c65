// A page is read after its login and steps, keeps its session, and stops trying a wrong password.
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import type { Source } from '../../../../../harness/sources/keys.ts'
import { PageSession } from '../../../../../harness/sources/page/read-page.ts'
import { untilEnd } from '../../../../until-end.ts'
import { answerIn, roleIn } from '../../../../../harness/sources/judge.ts'

describe.skipIf(!findBrowser())('with a browser', () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-pages-'))
  const password = `file:${join(folder, 'password')}` as const
  const browser = new KeptBrowser()
  const json = JSON.stringify({ id: 'n1', seats: 50 }, undefined, 2)
  let logins = 0
  let rejections = 0
  const server = createServer(({ url = '', method, headers }, response) => {
    const html = (body: string): void => void response.setHeader('content-type', 'text/html').end(body)
    if (url === '/basic')
      return headers.authorization === `Basic ${btoa('admin:sesame')}`
        ? html('<p>Welcome')
        : void response.writeHead(401, { 'www-authenticate': 'Basic' }).end('no')
    if (url.startsWith('/show/')) return html(`<table width=300><td>${decodeURIComponent(url.slice(6))}</table>`)
    if (method === 'POST') return html(`<h1>Login failed (${(rejections += 1)})`)
    if (url.startsWith('/rejects/'))
      return html('<form method=post><label>Password <input type=password></label><button>Go</button></form>')
    if (url === '/json') return void response.setHeader('content-type', 'application/json').end(json)
    if (url === '/down') return void response.writeHead(503, { 'content-type': 'text/html' }).end('<p>No quorum')
    if (url === '/login?word=sesame') {
      logins += 1
      return void response.writeHead(302, { location: '/', 'set-cookie': 'in=1' }).end()
    }
    if (url === '/forbidden' || (url === '/members' && !headers.cookie)) response.statusCode = 403
    if (headers.cookie) return html('<button onclick="this.outerHTML = `Active: n1`">Nodes</button><p hidden>n2')
    return html('<form action=/login><label>Password <input type=password name=word></label><button>Go</button></form>')
  })
  const sessionAt = (path: string, source: Source): PageSession =>
    new PageSession(source, browser, {
      url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
      folder,
    })

  beforeAll(async () => {
    writeFileSync(join(folder, 'password'), 'sesame')
    writeFileSync(join(folder, 'shout.mjs'), 'export default async page => (await page.innerText("p")).toUpperCase()')
    await once(server.listen(0, '127.0.0.1'), 'listening')
  })
  afterAll(async () => {
    await browser.close()
    server.close()
    rmSync(folder, { recursive: true })
  })

  test('one login serves several reads of the visible text', async () => {
    const session = sessionAt('/', {
      loginSteps: [{ fill: 'Password', with: { secret: password } }, { click: 'Go' }],
      steps: [{ click: 'Nodes' }],
    })
    const first = await session.read({}, untilEnd())
    await session.close()
    const second = await session.read({}, untilEnd())
    expect([first.text, second.text, logins]).toEqual(['Active: n1', 'Active: n1', 1])
  })

  test.each([
    ['/members', { text: 'Nodes' }],
    ['/forbidden', { failure: 'failed (http 403)' }],
  ])('a login form with status 403 is filled in, but %s must then load', async (path, output) => {
    const session = sessionAt(path, { loginSteps: [{ fill: 'Password', with: { secret: password }, enter: true }] })
    expect(await session.read({}, untilEnd())).toMatchObject(output)
  })

  test.each([
    [[503], { text: 'No quorum' }],
    [[500], { text: '', failure: 'did not load (http 503)' }],
  ])('a page with status 503 and acceptStatus %j', async (acceptStatus, output) => {
    const { text, failure } = await sessionAt('/down', { acceptStatus }).read({}, untilEnd())
    expect({ text, failure }).toEqual(output)
  })

  test('preformatted text keeps its lines, so that ignoring one does not ignore them all', async () => {
    expect((await sessionAt('/json', {}).read({}, untilEnd())).text).toContain(json)
  })

  test.each([
    ['Key', true],
    ['Seats', false],
  ])('whether a screenshot hides the value of %s', async (label, isHidden) => {
    const pictureWith = async (value: string) =>
      (await sessionAt(`/show/${label}: ${value}`, {}).read({}, untilEnd())).picture?.()
    const [one, other] = [await pictureWith('10'), await pictureWith('99')]
    expect(one && other && Buffer.compare(one, other) === 0).toBe(isHidden)
  })

  const showing = (html: string, source: Source = {}) =>
    sessionAt(`/show/${encodeURIComponent(html)}`, source).read({}, untilEnd())
  const late = (html: string): string =>
    `<p id=a>Loading...<script>setTimeout(() => a.outerHTML = '${html}', 1200)</script>`

  test.each([
    ['<strong>n2</strong>: OFFLINE<p>Leader<em style=margin:9px>n1</em>', { text: 'n2: OFFLINE\nLeader n1' }],
    ['<p style=text-transform:uppercase>offline', { text: 'offline', styled: 'OFFLINE' }],
    [late('OFFLINE'), { text: 'OFFLINE', incomplete: undefined }],
    ['Nodes<iframe src=/down></iframe>', { failure: 'has a frame, /down, that answered 503' }],
    [
      'Nodes<script>fetch("/down").then(one => one.text())</script>',
      { incomplete: 'lacks data, because /down answered 503', serverError: true },
    ],
  ])('the page %s', async (html, output) => {
    expect(await showing(html)).toMatchObject(output)
  })

  test('a login form is awaited behind a splash screen, and its text is kept as a negative control', async () => {
    const form = '<form onsubmit="this.outerHTML = `Nodes`"><label>Word <input></label></form>'
    const source = { loginSteps: [{ fill: 'Word', with: 'a', enter: true }], expect: ['Nodes'] }
    expect(await showing(late(form), source)).toMatchObject({ text: 'Nodes', loginPage: 'Word' })
  })

  test('a module reads a page behind HTTP authentication', async () => {
    const session = sessionAt('/basic', { login: { user: 'admin', password }, module: 'shout.mjs' })
    expect((await session.read({}, untilEnd())).text).toBe('WELCOME')
  })

  test.for([
    ['Error', false],
    ['TypeError', null],
  ])('a module that throws %s gives the answer %s, and never "not primary"', async ([kind, answer]) => {
    const source = { module: `${kind}.mjs` }
    writeFileSync(join(folder, source.module), `export default () => { throw new ${kind}('a link is down') }`)
    const output = await sessionAt('/json', source).read({}, untilEnd())
    const judging = { place: {}, shown: '', nodes: [] }
    expect([answerIn, roleIn].map(judge => judge(source, output, judging).answer)).toEqual([answer, null])
  })

  test('a login is given up after one rejection', async () => {
    const session = sessionAt('/basic', { login: { user: 'nobody', password } })
    const read = async (): Promise<string | undefined> => (await session.read({}, untilEnd())).failure
    expect([await read(), await read()]).toEqual([
      'did not load (http 401)',
      'is not read, because its login was rejected (http 401)',
    ])
  })

  test.each([{ expect: ['Nodes'] }, {}])(
    'all sessions share one try, also if the error page has no form: %j',
    async keys => {
      rejections = 0
      const source = { ...keys, loginSteps: [{ fill: 'Password', with: { secret: password } }, { click: 'Go' }] }
      const outputs = await Promise.all(
        [1, 2, 3].map(node => sessionAt(`/rejects/${node}`, source).read({}, untilEnd())),
      )
      expect(outputs.map(({ failure }) => failure?.replace(/ \(.*/, ''))).toEqual([
        'rejected the login',
        'is not read, because its login was rejected',
        'is not read, because its login was rejected',
      ])
      expect(rejections).toBe(1)
    },
  )

  test('a page that lacks the expected text has not rejected the login', async () => {
    const loginSteps = [{ fill: 'Password', with: { secret: password }, enter: true }]
    const { text, failure } = await sessionAt('/', { loginSteps, expect: ['Healthy'] }).read({}, untilEnd())
    expect({ text, failure }).toEqual({ text: 'Nodes', failure: undefined })
  })
})
