// Finds which server answers at an address, with one HTTPS request on a new connection: no browser, no cache.
import { request } from 'node:https'
import { isIPv6 } from 'node:net'
import { readSecret } from '../../../access/secrets.ts'
import { tlsContext } from '../../../access/http/tls-context.ts'
import { ownerOf } from '../../../host/neighbours.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { giveUpAfter } from '../../../probes/schedule.ts'
import { limited } from '../../../time/deadline.ts'
import { isElsewhere } from '../../../endpoints/endpoint.ts'
import { prefixes, readiness } from '../endpoints.ts'
import { certifiedName, ownAddresses, type SsmTarget } from '../target.ts'

export interface SsmAnswer {
  /** Whether the application answers. */
  serves: boolean
  /** The server that has the address. This host cannot tell behind a router or over IPv6. */
  server: string | null
  /** No connection could be made. */
  silent: boolean
  observed: string
}

/** The connect timeout. The response timeout is longer, because a busy host slows the application. */
const connectLimitMs = 1000
const answerLimitMs = 5000
const noConnection = Symbol('no connection')

/** The GUI's URL with another host: the port is the same everywhere. */
export function urlAt(address: string, { gui }: Pick<SsmTarget, 'gui'>): string {
  const url = new URL(gui.url)
  url.hostname = isIPv6(address) ? `[${address}]` : address
  return url.origin
}

/**
 * Sends the readiness request to the address, trying each API prefix. Network errors are returned, not thrown. Rejects
 * if aborted.
 */
export async function serverAt(address: string, target: SsmTarget, signal: AbortSignal): Promise<SsmAnswer> {
  const servers = ownAddresses(target)
  let seen: Asked = { error: 'no request was sent', silent: false }
  for (const prefix of prefixes) {
    seen = await ask(new URL(`${prefix}${readiness.path}`, urlAt(address, target)), target, signal)
    signal.throwIfAborted()
    if ('error' in seen || !isElsewhere({ serves: readiness.refusedWith }, seen.status)) break
  }
  const title = `https://${address}`
  const answer = 'error' in seen ? seen.error : `http ${seen.status}`
  note(title, { title, text: () => answer })
  if ('error' in seen)
    return { serves: false, server: null, silent: seen.silent, observed: `https://${address}: ${seen.error}` }
  const serves = seen.status < 400 || readiness.refusedWith.includes(seen.status)
  const server = servers[address] ?? ownerOf(address, servers) ?? null
  const by = server === null ? '' : `, by ${server}`
  return {
    serves,
    server: serves ? server : null,
    silent: false,
    observed: `https://${address} answered ${seen.status}${by}`,
  }
}

type Asked = { status: number } | { error: string; silent: boolean }

async function ask(url: URL, target: SsmTarget, signal: AbortSignal): Promise<Asked> {
  const tlsOptions = { secureContext: tlsContext({ ca: target.gui.ca && readSecret(target.gui.ca) }) }
  const servername = certifiedName(target)
  using limit = limited(answerLimitMs, signal)
  // Awaited here, because `limit` is disposed when this function returns.
  return await new Promise(resolve => {
    const call = request(
      url,
      { agent: false, signal: limit.signal, ...tlsOptions, ...(servername ? { servername } : {}) },
      response => {
        response.resume()
        resolve({ status: response.statusCode ?? 0 })
      },
    )
    let connected = false
    const stopWaiting = giveUpAfter(connectLimitMs, () =>
      call.destroy(new Error(`no answer within ${connectLimitMs} ms`, { cause: noConnection })),
    )
    call.once('socket', socket =>
      socket.once('connect', () => {
        connected = true
        stopWaiting()
      }),
    )
    call.on('error', (error: NodeJS.ErrnoException) => {
      stopWaiting()
      const silent =
        !connected &&
        (limit.signal.aborted ||
          error.cause === noConnection ||
          ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ECONNRESET', 'ETIMEDOUT'].includes(error.code ?? ''))
      const how = limit.signal.aborted
        ? `${connected ? 'a connection, but ' : ''}no answer within ${answerLimitMs} ms`
        : (error.code ?? error.message)
      resolve({ error: how, silent })
    })
    call.end()
  })
}
