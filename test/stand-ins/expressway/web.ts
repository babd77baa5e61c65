// HTTPS: sessions by cookie for the pages, Basic authentication for XML and REST.
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer } from 'node:https'
import type { Socket } from 'node:net'
import { rewordingOf } from '../rewording/rewording.ts'
import { answerApi } from './api.ts'
import type { Author } from './database.ts'
import { product, timings } from './facts.ts'
import type { Machine } from './machine.ts'
import type { Outcome, Visit } from './forms.ts'
import { loginPage, pages } from './pages.ts'
import { frame } from './frame.ts'

type Session = { user: string; seen: number; token: string }

export function serveWeb(machine: Machine): void {
  const { installation, log, database } = machine
  const sessions = new Map<string, Session>()
  const tls = { key: readFileSync('/etc/expressway/server.key'), cert: readFileSync('/etc/expressway/server.pem') }
  let stopping = ''

  const server = createServer(tls, (incoming, outgoing) => {
    serve(incoming, outgoing).catch(cause => {
      console.error(incoming.url, cause)
      if (!outgoing.headersSent) outgoing.writeHead(500)
      outgoing.end()
    })
  })
  server.on('connection', (socket: Socket) => {
    if (machine.protection.blocks(plain(socket.remoteAddress))) socket.destroy()
  })
  server.listen(443)

  async function serve(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const url = new URL(incoming.url ?? '/', 'https://expressway')
    const path = url.pathname.replace(/(.)\/$/, '$1')
    const from = plain(incoming.socket.remoteAddress)
    const body = await read(incoming)
    outgoing.setHeader('Server', 'Apache')
    outgoing.setHeader('Cache-Control', 'no-store')
    // Pages take their time, the first ones after a start more of it.
    const fresh = Date.now() - machine.startedAt < 30_000
    await new Promise(resolve => setTimeout(resolve, fresh ? 400 : 120))

    if (/^\/(api\/|getxml|putxml|status\.xml|configuration\.xml|alternatesconfiguration\.xml)/.test(path)) {
      const [user, password] = Buffer.from(incoming.headers.authorization?.replace(/^Basic /i, '') ?? '', 'base64')
        .toString()
        .split(/:(.*)/s)
      if (user !== 'admin' || password !== installation.password) {
        if (user) machine.protection.failed(from)
        const realm = `${product.name} ${installation.serial}`
        outgoing.writeHead(401, { 'WWW-Authenticate': `Basic realm="${realm}"`, 'Content-Type': 'text/html' })
        return void outgoing.end('<html><head><title>401 Unauthorized</title></head><body>Unauthorized</body></html>')
      }
      return answerApi(
        machine,
        { method: incoming.method ?? 'GET', url, path, body, author: { process: 'web', user, from } },
        outgoing,
      )
    }
    if (path === '/icon')
      return void outgoing.setHeader('Content-Type', 'image/svg+xml').end(icon(url.searchParams.get('c') ?? 'green'))

    const id = /(?:^|;\s*)SHARPID=(\w+)/.exec(incoming.headers.cookie ?? '')?.[1] ?? ''
    const session = sessions.get(id)
    const expired = session && Date.now() - session.seen > timings.sessionMs
    if (path === '/login')
      return login(incoming.method === 'POST' ? new URLSearchParams(body) : undefined, from, outgoing)
    if (!session || expired) {
      sessions.delete(id)
      return redirect(outgoing, id ? '/login/?expired=1' : '/login/')
    }
    session.seen = Date.now()
    if (path === '/logout') {
      sessions.delete(id)
      return redirect(outgoing, '/login/')
    }
    if (path === '/') return redirect(outgoing, '/overview')
    const page = pages[path]
    if (!page)
      return void outgoing
        .writeHead(404, { 'Content-Type': 'text/html' })
        .end('<html><body><h1>Not Found</h1></body></html>')

    const author: Author = { process: 'web', user: session.user, from }
    const visit: Visit = { machine, author, query: url.searchParams, form: new URLSearchParams(), token: session.token }
    let outcome: Outcome | undefined
    if (incoming.method === 'POST') {
      visit.form = formOf(incoming.headers['content-type'] ?? '', body)
      if (visit.form.get('sessionid') !== session.token) outcome = { failed: 'Invalid session identifier' }
      else outcome = await attempt(() => page.submit?.(visit))
      if (outcome?.file) {
        outgoing.writeHead(200, {
          'Content-Type': 'application/octet-stream',
          'Content-Disposition': `attachment; filename="${outcome.file.name}"`,
        })
        return void outgoing.end(outcome.file.content)
      }
      if (outcome?.stops) stopping = outcome.stops
    }
    outgoing.setHeader('Content-Type', 'text/html; charset=utf-8')
    if (page.bare) return void outgoing.end(page.show(visit))
    const html = frame({ machine, page, body: page.show(visit), outcome, user: session.user, stopping })
    outgoing.end(rewordingOf('expressway').page(html))
  }

  function login(form: URLSearchParams | undefined, from: string, outgoing: ServerResponse): void {
    outgoing.setHeader('Content-Type', 'text/html; charset=utf-8')
    if (!form) return void outgoing.end(loginPage(machine, ''))
    const user = form.get('username') ?? ''
    for (const [id, { seen }] of sessions) if (Date.now() - seen > timings.sessionMs) sessions.delete(id)
    const most = Number(database.get('Management Session MaxConcurrentSessionsUser'))
    const right = user === 'admin' && form.get('password') === installation.password
    if (!right) machine.protection.failed(from)
    if (!right || (most && sessions.size >= most)) {
      log.event('web', [
        ['Event', 'Admin Session Login Failure'],
        ['User', user],
        ['Src-ip', from],
      ])
      return void outgoing.end(
        loginPage(machine, right ? 'Maximum number of sessions reached' : 'Invalid username or password'),
      )
    }
    const id = randomBytes(16).toString('hex')
    sessions.set(id, { user, seen: Date.now(), token: randomBytes(16).toString('hex') })
    log.event('web', [
      ['Event', 'Admin Session Start'],
      ['User', user],
      ['Src-ip', from],
    ])
    const attributes = 'Path=/; Secure; HttpOnly'
    outgoing.setHeader('Set-Cookie', [
      `SHARPID=${id}; ${attributes}`,
      `tandberg_login=${randomBytes(8).toString('hex')}; ${attributes}`,
    ])
    redirect(outgoing, '/overview')
  }
}

const plain = (address = ''): string => address.replace('::ffff:', '')

async function attempt(submit: () => Outcome | Promise<Outcome> | undefined): Promise<Outcome | undefined> {
  try {
    return await submit()
  } catch (cause) {
    return { failed: (cause as Error).message }
  }
}

const redirect = (outgoing: ServerResponse, to: string): void => void outgoing.writeHead(303, { Location: to }).end()

async function read(incoming: IncomingMessage): Promise<string> {
  let body = ''
  for await (const part of incoming.setEncoding('latin1')) body += part as string
  return body
}

// Forms with files come in parts.
function formOf(type: string, body: string): URLSearchParams {
  const border = /boundary=(.+)$/.exec(type)?.[1]
  if (!border) return new URLSearchParams(body)
  const form = new URLSearchParams()
  for (const part of body.split(`--${border}`)) {
    const name = /name="([^"]+)"/.exec(part)?.[1]
    if (name) form.append(name, part.slice(part.indexOf('\r\n\r\n') + 4, -2))
  }
  return form
}

const icon = (colour: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="14" height="14"><circle cx="7" cy="7" r="6" fill="${colour.replace(/\W/g, '')}"/></svg>`
