// A pair of nodes on loopback addresses that serves the outputs of table.yaml, and the target file that reads them.
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'

export interface Entry {
  check?: Record<string, unknown>
  endpoint?: Record<string, unknown>
  healthy: string
  broken?: (string | null)[]
  ambiguous?: true
  refused?: string
}

export const table: Record<string, Entry> = parse(readFileSync(join(import.meta.dirname, 'table.yaml'), 'utf8'))

export interface Lab extends Disposable {
  folder: string
  port: number
  /** A target file in which each source gets its output. The names must be new, since an endpoint learns from answers. */
  targetFor(sources: [name: string, entry: Entry, output: string | null][]): string
}

export async function startLab(): Promise<Lab> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-answers-'))
  const outputs = new Map([['home', 'Welcome']])
  const answer: RequestListener = ({ url = '', socket }, response) => {
    const role = socket.localAddress === '127.0.0.2' ? 'ACTIVE' : 'STANDBY'
    const body = outputs.get(url.slice(1)) ?? role
    response.writeHead(200, { 'content-type': body.startsWith('<') ? 'text/html' : 'text/plain' }).end(body)
  }
  const servers: Server[] = []
  let port = 0
  for (const host of ['127.0.0.2', '127.0.0.3']) {
    const server = createServer(answer).listen(port, host)
    await once(server, 'listening')
    port = (server.address() as AddressInfo).port
    servers.push(server)
  }
  const urlOf = (name: string): string => `http://127.0.0.2:${port}/${name}`

  function targetFor(sources: Parameters<Lab['targetFor']>[0]): string {
    const checks: Record<string, object> = {}
    const endpoints: Record<string, object> = { home: { url: urlOf('home'), expect: 'Welcome' } }
    for (const [name, { check, endpoint }, output] of sources) {
      outputs.set(name, output ?? '')
      if (output !== null) writeFileSync(join(folder, name), output)
      const command = ((check?.clientCommand as string | undefined) ?? 'cat "$OUTPUT"').replaceAll(
        '$OUTPUT',
        join(folder, name),
      )
      if (endpoint) endpoints[name] = { ...endpoint, url: urlOf(name) }
      else checks[name] = { ...check, ...(check?.url ? { url: urlOf(name) } : { clientCommand: command }) }
    }
    return stringify({
      name: 'lab',
      system: 'generic',
      nodes: [
        { name: 'fw-a', addresses: { public: '127.0.0.2', cluster: '2001:db8::a' } },
        { name: 'fw-b', addresses: { public: '127.0.0.3', cluster: '2001:db8::b' } },
      ],
      onNodes: { isPrimary: { url: `http://NODE:${port}/ha`, expect: 'ACTIVE', absent: 'STANDBY' } },
      endpoints,
      checks,
    })
  }

  return {
    folder,
    port,
    targetFor,
    [Symbol.dispose]() {
      for (const server of servers) server.close().closeAllConnections()
      rmSync(folder, { recursive: true })
    },
  }
}
