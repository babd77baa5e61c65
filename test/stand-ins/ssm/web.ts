// The web server of the active server: pages at once, 502 for the rest until the application behind it has started.
import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer, type Server } from 'node:https'
import { setTimeout as delay } from 'node:timers/promises'
import { rewordingOf } from '../rewording/rewording.ts'
import { choice } from './choices.ts'
import type { Application, Cluster } from './cluster.ts'
import type { Database } from './database.ts'
import { fromProduct } from './licensing.ts'
import { log } from './log.ts'
import { rest } from './rest.ts'
import { ports, settings } from './settings.ts'
import { Ui } from './ui.ts'

export interface Request {
  method: string
  path: string
  query: URLSearchParams
  body: Record<string, unknown>
  headers: IncomingMessage['headers']
}
export interface Answer {
  status: number
  json?: unknown // without it the body is empty
  headers?: Record<string, string>
}

const badGateway = `<html>
<head><title>502 Bad Gateway</title></head>
<body bgcolor="white">
<center><h1>502 Bad Gateway</h1></center>
<hr><center>nginx</center>
</body>
</html>
`

export class Web implements Application {
  cluster!: Cluster
  private readonly database: Database
  private servers: Server[] = []
  private ui?: Ui

  constructor(database: Database) {
    this.database = database
  }

  private get pem(): string {
    return String(this.database.row('cluster', 'certificate')?.pem)
  }

  open(): void {
    const { pem } = this
    const sockets = settings.loopback
      ? [settings.me.public, ...(this.cluster.enabled ? [settings.vip] : [])].map(host => ({ host, port: ports.web }))
      : [ports.web, 443].map(port => ({ host: '0.0.0.0', port }))
    this.servers = sockets.map(socket =>
      createServer({ key: pem, cert: pem }, (request, response) => {
        this.answer(request, response).catch((error: unknown) => {
          log('satellite', `Internal error: ${String(error)}`)
          response.writeHead(500).end()
        })
      }).listen(socket),
    )
  }

  start(): void {
    this.ui = new Ui(this.cluster, this.database)
    log('satellite', 'Application started')
    process.send?.(this.pem) // loopback.ts waits for this
  }

  async close(): Promise<void> {
    this.ui?.close()
    this.ui = undefined
    const closed = this.servers.map(server => new Promise(done => server.close(done)))
    for (const server of this.servers) server.closeAllConnections()
    await Promise.all(closed)
  }

  private async answer(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname: path, searchParams: query } = new URL(incoming.url ?? '/', 'https://ssm')
    response.setHeader('Server', 'nginx')
    const page = pages[path]
    if (page) return void response.writeHead(200, { 'Content-Type': page.type }).end(page.text)
    if (path === '/admin') return void response.writeHead(301, { Location: '/admin/' }).end()
    if (!this.ui) return void response.writeHead(502, { 'Content-Type': 'text/html' }).end(badGateway)

    const request = {
      method: incoming.method ?? '',
      path,
      query,
      body: await body(incoming),
      headers: incoming.headers,
    }
    await delay(choice.answerMs)
    const { status, json, headers } = path.startsWith('/backend/ui/')
      ? await this.ui.answer(request)
      : await (path === choice.productPath ? fromProduct : rest)(request, this.cluster, this.database)
    response.writeHead(status, { ...headers, ...(json === undefined ? {} : { 'Content-Type': 'application/json' }) })
    response.end(json === undefined ? '' : JSON.stringify(json))
  }
}

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8')
const html = {
  type: 'text/html',
  text: rewordingOf('ssm').page(
    text('page.html').replace('TITLE', choice.pageTitle).replace('CHOICES', JSON.stringify(choice)),
  ),
}
const pages: Record<string, { type: string; text: string }> = {
  '/': html,
  [choice.adminPath]: html,
  '/assets/page.js': { type: 'text/javascript', text: text('page.js') },
}

/** JSON or a form: both are known to be used. */
async function body(incoming: IncomingMessage): Promise<Request['body']> {
  const chunks: Buffer[] = []
  for await (const chunk of incoming) chunks.push(chunk as Buffer)
  const sent = Buffer.concat(chunks).toString()
  if (!sent.startsWith('{')) return Object.fromEntries(new URLSearchParams(sent))
  try {
    return JSON.parse(sent) as Request['body']
  } catch {
    return {}
  }
}
