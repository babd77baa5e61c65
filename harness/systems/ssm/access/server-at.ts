// Finds which server answers at an address, with one HTTPS request on a new connection: no browser, no cache.
import { isIPv6 } from 'node:net'
import { readSecret } from '../../../access/secrets.ts'
import { ownerOf } from '../../../host/neighbours.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { limited } from '../../../time/deadline.ts'
import { isElsewhere } from '../../../endpoints/endpoint.ts'
import { prefixes, readiness } from '../endpoints.ts'
import { certifiedName, ownAddresses, type SsmTarget } from '../target.ts'
import { agentFor } from '../../../probes/http.ts'
import { send } from '../../../probes/http-request.ts'

export interface SsmAnswer {
  /** Whether the application answers. */
  serves: boolean
  /** The server that has the address. This host cannot tell behind a router or over IPv6. */
  server: string | null
  /** No connection could be made. */
  silent: boolean
  observed: string
}

const connectLimitMs = 1000
/** Longer than the connect timeout, because a busy host slows the application. */
const answerLimitMs = 5000
/** The errors which show that nothing listens at an address, unlike a failure of this host. */
const silence = ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ECONNRESET', 'ETIMEDOUT']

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
    seen = await ask(address, `${prefix}${readiness.path}`, target, signal)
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

async function ask(host: string, path: string, target: SsmTarget, signal: AbortSignal): Promise<Asked> {
  const { url, ca } = target.gui
  const place = { host, port: Number(new URL(url).port || 443) }
  const trust = { ca: ca && readSecret(ca), certifiedAs: certifiedName(target), pinned: target.trustedCertificates }
  const http = { secure: true, path, ...trust }
  const agent = agentFor(place, http, { keepAlive: false })
  using limit = limited(answerLimitMs, signal)
  let connected = false
  const response = await send(
    { ...place, http, method: 'GET', path, body: undefined },
    {
      agent,
      connectLimitMs,
      limitMs: answerLimitMs,
      keep: false,
      signal: limit.signal,
      onConnect: () => (connected = true),
    },
  )
  if ('status' in response) return response
  const { error, code } = response
  if (limit.signal.aborted)
    return { error: `${connected ? 'a connection, but ' : ''}no answer within ${answerLimitMs} ms`, silent: !connected }
  if (error === 'timeout' && code === undefined)
    return { error: `no answer within ${connectLimitMs} ms`, silent: !connected }
  return { error: code ?? error, silent: !connected && silence.includes(code ?? '') }
}
