// Serves one of the GUIs in libraries/ on loopback, with nodes that a test can break.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

export const styleSheets = {
  antd: ['antd/dist/reset.css'],
  'element-plus': ['element-plus/dist/index.css'],
  patternfly: ['@patternfly/patternfly/patternfly.css', '@patternfly/patternfly/patternfly-addons.css'],
}

export type Library = keyof typeof styleSheets

export interface Appliance {
  count?: number
  /** the number of the node that is offline */
  offline?: number
  /** how many nodes the server claims to have */
  total?: number
  /** the page of the server's list that the GUI shows first */
  firstPage?: number
}

export interface Gui extends AsyncDisposable {
  url: string
  /** what the GUI has asked the appliance to do */
  actions: unknown[]
}

const folder = join(import.meta.dirname, 'libraries')

export async function serveLibrary(library: Library, appliance: Appliance = {}): Promise<Gui> {
  const { count = 12, offline, total = count, firstPage = 1 } = appliance
  const nodes = Array.from({ length: count }, (_, index) => ({
    name: `node-${index + 1}`,
    state: index + 1 === offline ? 'Offline' : 'Online',
  }))
  const sheets = await Promise.all(styleSheets[library].map(file => readFile(join(folder, 'node_modules', file))))
  const actions: unknown[] = []
  const page = `<!doctype html><meta charset=utf-8><link rel=stylesheet href=/style.css><link rel=icon href=data:,>
    <div id=app></div><p id=result></p><script type=module src=/${library}.js></script>`

  async function answerTo(request: IncomingMessage): Promise<[type: string, body: string | Buffer]> {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://gui')
    if (pathname === '/style.css') return ['text/css', Buffer.concat(sheets)]
    if (pathname.endsWith('.js')) return ['text/javascript', await readFile(join(folder, 'dist', pathname))]
    if (pathname === '/api/data') return ['application/json', JSON.stringify({ nodes, total, firstPage })]
    if (pathname === '/api/action') return ['text/plain', String(actions.push(await json(request)))]
    if (pathname !== '/api/nodes') return ['text/html', page]
    // Long enough for the GUI to draw its spinner.
    const end = await sleep(200, 5 * Number(searchParams.get('page')))
    return ['application/json', JSON.stringify(nodes.slice(end - 5, end))]
  }

  const server = createServer((request, response) => {
    answerTo(request).then(
      ([type, body]) => response.writeHead(200, { 'content-type': type }).end(body),
      () => response.writeHead(404).end(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    actions,
    [Symbol.asyncDispose]: () => {
      server.closeAllConnections()
      return server[Symbol.asyncDispose]()
    },
  }
}
