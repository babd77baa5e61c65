// One request to the product, as programs and products send it, and which server answered.
import { exchangeHttp, noteAnswer, type HttpPlace, type HttpTimeouts } from '../../access/exchange.ts'
import { readSecret } from '../../access/secrets.ts'
import { tlsContext } from '../../access/tls-context.ts'
import { ownerOf } from '../../host/neighbours.ts'
import type { SecretRef } from '../../target.ts'
import { certifiedName, ownAddresses, portOf, type SsmTarget } from './target.ts'

export const tokenPath = '/oauth/token'

export interface WebRequest {
  method: 'GET' | 'POST' | 'DELETE'
  path: string
  /** one of both */
  form?: Record<string, string>
  json?: unknown
  /** a program's token */
  bearer?: string
}

export interface WebAnswer {
  status: number
  /** the server that has the VIP, as far as this host can tell */
  server: string | undefined
  /** where it sends who asked */
  location: string | undefined
  body: string
}

/** `sent`: some of the request may have reached the product. Without it, certainly nothing has. */
export type WebExchange = { answer: WebAnswer } | { error: string; sent: boolean }

export interface WebPlace extends HttpPlace {
  /** by address, whose it is */
  servers: Record<string, string>
}

/** Pages and REST. */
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
    servers: ownAddresses(target),
  }
}

/** Never rejects for what network or product do. */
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
  // Accounts of which nobody knows whether they were made are looked for one by one: that they are not there is no news.
  const isNews = !('answer' in outcome && outcome.answer.status === 404)
  if (isNews && !path.endsWith(tokenPath)) noteAnswer({ method, path }, outcome)
  if ('error' in outcome) return outcome
  const { status, headers: said, body: text } = outcome.answer
  return { answer: { status, server: ownerOf(place.host, place.servers), location: said.location, body: text } }
}
