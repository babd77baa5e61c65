// Sends one HTTP request to SSM, and identifies the server that answered.
import { exchangeHttp, noteAnswer, type HttpPlace, type HttpTimeouts } from '../../../access/http/exchange.ts'
import { readSecret } from '../../../access/secrets.ts'
import { tlsContext } from '../../../access/http/tls-context.ts'
import { ownerOf } from '../../../host/neighbours.ts'
import type { SecretRef } from '../../../target/target.ts'
import { certifiedName, ownAddresses, portOf, type SsmTarget } from '../target.ts'

export const tokenPath = '/oauth/token'

export interface WebRequest {
  method: 'GET' | 'POST' | 'DELETE'
  path: string
  /** Give either `form` or `json`. */
  form?: Record<string, string>
  json?: unknown
  /** An API token. */
  bearer?: string
}

export interface WebAnswer {
  status: number
  /** The server that has the VIP, if this host can tell. */
  server: string | undefined
  /** The redirect target. */
  location: string | undefined
  body: string
}

/** If `sent` is true, part of the request may have reached the product. If false, none of it did. */
export type WebExchange = { answer: WebAnswer } | { error: string; sent: boolean }

export interface WebPlace extends HttpPlace {
  /** Maps addresses to server names. */
  servers: Record<string, string>
}

/** The endpoint for the GUI and REST. */
export function webAtVip(target: SsmTarget): WebPlace {
  const certifiedAs = certifiedName(target)
  return {
    ...placeAt(target, portOf(target), target.gui.ca),
    ...(certifiedAs === undefined ? {} : { certifiedAs }),
  }
}

export function placeAt(target: SsmTarget, port: number, ca: SecretRef | undefined): WebPlace {
  return {
    host: target.vip,
    port,
    secureContext: tlsContext({ ca: ca && readSecret(ca) }),
    pinned: target.trustedCertificates,
    servers: ownAddresses(target),
  }
}

/** Network and product errors are returned, not thrown. */
export async function exchange(
  place: WebPlace,
  { method, path, form, json, bearer }: WebRequest,
  timeouts: HttpTimeouts,
  signal?: AbortSignal,
): Promise<WebExchange> {
  const body = json === undefined ? form && new URLSearchParams(form).toString() : JSON.stringify(json)
  const headers = {
    ...(bearer === undefined ? {} : { authorization: `Bearer ${bearer}` }),
    ...(body === undefined
      ? {}
      : { 'content-type': json === undefined ? 'application/x-www-form-urlencoded' : 'application/json' }),
  }
  const outcome = await exchangeHttp(
    place,
    { method, path, headers, ...(body === undefined ? {} : { body }) },
    timeouts,
    signal,
  )
  // Accounts with an unknown outcome are looked up one by one, so a 404 is not worth recording.
  const isNews = !('answer' in outcome && outcome.answer.status === 404)
  if (isNews && !path.endsWith(tokenPath)) noteAnswer({ method, path }, outcome)
  if ('error' in outcome) return outcome
  const { status, headers: said, body: text } = outcome.answer
  return { answer: { status, server: ownerOf(place.host, place.servers), location: said.location, body: text } }
}
