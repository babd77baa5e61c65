// Serves the dashboard: the page, the stream of changes, and the actions of presenter and viewers. Each role has its
// own address, with a secret token in the fragment (after `#`), which browsers do not send in requests.
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import type { Server } from 'node:http'
import { createRequire } from 'node:module'
import { isIPv6, type AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { dirname, extname, join } from 'node:path'
import { serve, type HttpBindings } from '@hono/node-server'
import { Hono, type Context, type MiddlewareHandler } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { secureHeaders } from 'hono/secure-headers'
import { streamSSE } from 'hono/streaming'
import { AnswerRefused, mostPhotoBytes, photoTooLarge } from '../answer.ts'
import { hashOf } from '../html/markup.ts'
import { catalogueOf, type Language } from '../language/language.ts'
import type { Glossary } from '../glossary.ts'
import { Feed } from './feed.ts'
import { Follower, type ShownRun } from './follow.ts'
import { phrases } from './phrases.ts'
import { readRemark } from './remark.ts'
import type { LiveMeasures } from './change-builder.ts'

/** What the presenter can do during a run. */
export interface Controls {
  /** ends a pause; absent if the run never pauses */
  goOn?(): void
  /** takes the JSON of an answer, or throws `AnswerRefused`; absent if the run asks nothing */
  answer?(posted: unknown): void
  /** heals all faults and stops the run, like Ctrl-C */
  stop(): void
}

export interface DashboardOptions {
  /** `HOST` or `HOST:PORT`; the default is any free port */
  address?: string
  language?: Language
  glossary: Glossary
  measured: LiveMeasures
  controls?: Controls
}

export interface Dashboard {
  /** the presenter's address, which can also continue after a pause, answer questions and stop the run */
  presenter: string
  viewers: string
  /** Shows this run from now on. */
  show(run: ShownRun): Follower
  close(): Promise<void>
}

type Role = 'presenter' | 'viewer'
type Env = { Bindings: HttpBindings; Variables: { role: Role } }

const mostViewers = 50
const mostBytes = 4096
/** The photo is sent in base64. */
const mostAnswerBytes = mostBytes + (mostPhotoBytes * 4) / 3
/** A viewer that reads nothing for this many ms is disconnected. */
const stuckMs = 15_000
/** How often the run's time is sent to the page, in ms. */
const tickMs = 1000
const lastWordMs = 1000

/** Rejects if it cannot listen on the address. */
export async function serveDashboard({
  address = '127.0.0.1',
  language = 'en',
  glossary,
  measured,
  controls,
}: DashboardOptions): Promise<Dashboard> {
  const secrets: Record<Role, string> = { presenter: newSecret(), viewer: newSecret() }
  const feed = new Feed()
  let shown: Follower | undefined
  let viewers = 0
  const page = pageFiles()
  const inlineScripts = [...(page.get('index.html') ?? '').matchAll(/<script(?: type="importmap")?>([^]*?)<\/script>/g)]
  const hello = { language, words: templatesIn(language) }

  const app = new Hono<Env>()
  app.use(
    secureHeaders({
      contentSecurityPolicy: {
        defaultSrc: ["'none'"],
        scriptSrc: ["'self'", ...inlineScripts.map(([, script = '']) => `'${hashOf(script)}'`)],
        styleSrc: ["'self'"],
        connectSrc: ["'self'"],
        imgSrc: ["'self'", 'blob:'],
        baseUri: ["'none'"],
        formAction: ["'none'"],
        frameAncestors: ["'none'"],
      },
      referrerPolicy: 'no-referrer',
      strictTransportSecurity: false,
    }),
  )
  app.use(async (c, next) => {
    await next()
    c.header('Cache-Control', 'no-store')
  })
  app.get('/', c => file(c, 'index.html'))
  app.get('/page/:name', c => file(c, c.req.param('name')))
  const file = (c: Context<Env>, name: string): Response | Promise<Response> => {
    const content = page.get(name)
    return content === undefined
      ? c.notFound()
      : c.body(content, 200, { 'Content-Type': types[extname(name)] ?? 'text/plain' })
  }

  // The token is the only authentication: other sites do not know it, and browsers never add this header themselves.
  // Origin and Host cannot be compared, because a reverse proxy rewrites Host.
  app.use('/run/*', async (c, next) => {
    const given = /^Bearer (.+)$/.exec(c.req.header('Authorization') ?? '')?.[1] ?? ''
    const role = (['presenter', 'viewer'] as const).find(role => same(given, secrets[role]))
    if (role === undefined)
      return c.text('the access token is missing or wrong: open the full address that Haywire printed', 401)
    c.set('role', role)
    return next()
  })
  app.get('/run/changes', c => {
    if (viewers >= mostViewers) return c.text(`the limit of ${mostViewers} viewers is reached`, 503)
    const [run, seen] = (c.req.header('Last-Event-ID') ?? '').split('.').map(Number)
    viewers += 1
    return streamSSE(c, async stream => {
      const socket = c.env.outgoing
      let known = run
      let next = (seen ?? -1) + 1
      const send = async (event: string, data: unknown, id?: string): Promise<void> => {
        const stuck = setTimeout(() => socket.destroy(), stuckMs)
        await stream.writeSSE({ event, data: typeof data === 'string' ? data : JSON.stringify(data), id })
        clearTimeout(stuck)
      }
      const presents = c.get('role') === 'presenter' && controls !== undefined
      try {
        await send('hello', { ...hello, presents })
        while (!socket.destroyed && !stream.aborted) {
          if (known !== feed.run) {
            known = feed.run
            next = 0
            await send('anew', {})
          }
          const message = feed.message(next)
          if (message !== undefined) {
            await send('changes', message, `${known}.${next}`)
            next += 1
          } else {
            await send('now', shown?.state ?? {})
            if (feed.over) break
            await feed.news(tickMs)
          }
        }
      } finally {
        viewers -= 1
      }
    })
  })
  app.get('/run/evidence', c => {
    const found = shown?.evidence(c.req.query('path') ?? '')
    if (found === undefined) return c.text('there is no such evidence', 404)
    return 'text' in found
      ? c.text(found.text)
      : c.body(readFileSync(found.picture), 200, { 'Content-Type': types[extname(found.picture)] ?? '' })
  })
  app.post(
    '/run/remarks',
    bodyLimit({ maxSize: mostBytes, onError: c => c.text('the comment is too long', 413) }),
    async c => {
      const remark = readRemark(await c.req.text())
      if (typeof remark === 'string') return c.text(remark, 400)
      if (!shown) return c.text('no run has started yet', 409)
      const { t, ...event } = remark
      shown.note(event, t)
      return c.body(null, 204)
    },
  )
  const presenterOnly: MiddlewareHandler<Env> = async (c, next) =>
    c.get('role') === 'presenter' && controls ? next() : c.text('only the presenter can do that', 403)
  app.post('/run/:control{go-on|stop}', presenterOnly, c => {
    if (c.req.param('control') === 'stop') controls?.stop()
    else controls?.goOn?.()
    return c.body(null, 204)
  })
  app.post(
    '/run/answer',
    presenterOnly,
    bodyLimit({ maxSize: mostAnswerBytes, onError: c => c.text(photoTooLarge, 413) }),
    async c => {
      if (!controls?.answer) return c.text('this run asks no questions', 409)
      controls.answer(await c.req.json().catch(() => Promise.reject(new AnswerRefused('the answer is not valid JSON'))))
      return c.body(null, 204)
    },
  )
  app.onError((error, c) => c.text(error.message, error instanceof AnswerRefused ? 400 : 500))

  const { hostname, port } = new URL(`http://${isIPv6(address) ? `[${address}]` : address}`)
  const host = hostname.replaceAll(/[[\]]/g, '')
  const server = serve({ fetch: app.fetch, hostname: host, port: Number(port), overrideGlobalObjects: false }) as Server
  await once(server, 'listening')
  const at = `http://${reachable(host)}:${(server.address() as AddressInfo).port}/#`
  return {
    presenter: at + secrets.presenter,
    viewers: at + secrets.viewer,
    show(run) {
      const before = shown
      shown = new Follower(run, { feed, glossary, measured, language })
      void before?.close()
      return shown
    },
    async close() {
      await shown?.close()
      feed.end()
      // Let the final messages reach the viewers.
      const limit = setTimeout(() => server.closeAllConnections(), lastWordMs)
      await new Promise(resolve => server.close(resolve))
      clearTimeout(limit)
    },
  }
}

function newSecret(): string {
  return randomBytes(16).toString('base64url')
}

/** Compares in constant time. */
function same(given: string, secret: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(given), digest(secret))
}

const types: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.webp': 'image/webp',
}

function pageFiles(): Map<string, string> {
  const folder = join(import.meta.dirname, 'page')
  // This build of the library is self-contained, but only declares a variable. The page imports it as a module.
  const exported = 'const Format = IntlMessageFormat.default\nexport { Format as IntlMessageFormat }'
  const library = join(
    dirname(createRequire(import.meta.url).resolve('intl-messageformat')),
    'intl-messageformat.iife.js',
  )
  return new Map([
    ...readdirSync(folder).map((name): [string, string] => [name, readFileSync(join(folder, name), 'utf8')]),
    ['intl-messageformat.js', `${readFileSync(library, 'utf8')}\n${exported}`],
  ])
}

/** The page fills in the values itself. */
function templatesIn(language: Language): Record<string, string> {
  const catalogue = catalogueOf(language)
  return Object.fromEntries(
    Object.entries(phrases.english).map(([key, english]) => [
      key,
      catalogue.get(`${phrases.prefix}.${key}`) ?? english,
    ]),
  )
}

/** The host to print. For a wildcard address, that is this machine's first external address. */
function reachable(host: string): string {
  const outward = Object.values(networkInterfaces())
    .flat()
    .find(one => one && !one.internal && one.family === 'IPv4')?.address
  const named = ['0.0.0.0', '::'].includes(host) ? (outward ?? 'localhost') : host
  return isIPv6(named) ? `[${named}]` : named
}
