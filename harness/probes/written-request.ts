// Turns the HTTP keys of an endpoint or a source into a request. It reads the secrets that they refer to.
import { AccessError } from '../access.ts'
import { tlsContext } from '../access/http/tls-context.ts'
import { readSecret } from '../access/secrets.ts'
import type { EndpointHttp } from '../endpoints/endpoint.ts'
import type { ValuesOf } from '../target/keys/fields.ts'
import type { httpFields } from '../target/keys/http.ts'
import { messageOf } from '../text/error-text.ts'

type HttpKeys = ValuesOf<typeof httpFields>

/** The interval between a probe's requests, each of which costs about ten times as much as a connection. */
export const requestEveryMs = 500

export function httpAt(
  name: string,
  url: URL,
  endpoint: HttpKeys & { serves: number[]; expect?: unknown; answeredBy?: string | undefined } & Pick<
      EndpointHttp,
      'pinned'
    >,
): EndpointHttp {
  const { ca, pinned, serverName, serves, method, expect, answeredBy } = endpoint
  const body = endpoint.body === undefined ? undefined : textOf(endpoint.body)
  const headers = headersOf(url, endpoint, body)
  const client = clientCertificateOf(name, endpoint)
  return {
    secure: url.protocol === 'https:',
    ...(ca ? { ca: readSecret(ca) } : {}),
    ...(pinned && { pinned }),
    ...(client ? { client } : {}),
    ...(serverName ? { certifiedAs: serverName } : {}),
    path: url.pathname + url.search,
    ...(method ? { method } : {}),
    ...(body === undefined ? {} : { post: body }),
    ...(Object.keys(headers).length > 0 ? { headers } : {}),
    everyMs: requestEveryMs,
    serves,
    followRedirects: true,
    ...(typeof expect === 'string' ? { expect } : {}),
    ...(answeredBy === undefined ? {} : { server: { pattern: answeredBy, required: true } }),
    ...(hasSecrets(endpoint) ? { confidential: true } : {}),
  }
}

function headersOf(
  { port }: URL,
  { serverName, login, headers = {} }: HttpKeys,
  body: string | undefined,
): Record<string, string> {
  const basic = login && Buffer.from(`${login.user}:${readSecret(login.password)}`).toString('base64')
  return {
    ...(serverName ? { host: port ? `${serverName}:${port}` : serverName } : {}),
    ...(basic ? { authorization: `Basic ${basic}` } : {}),
    ...(body === undefined || /^\s*[[{]/.test(body) ? {} : { 'content-type': 'application/x-www-form-urlencoded' }),
    ...Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), textOf(value)])),
  }
}

function clientCertificateOf(name: string, { clientCertificate }: HttpKeys): EndpointHttp['client'] {
  if (!clientCertificate) return undefined
  const { certificate, privateKey, passphrase } = clientCertificate
  const client = {
    cert: readSecret(certificate),
    key: readSecret(privateKey),
    ...(passphrase ? { passphrase: readSecret(passphrase) } : {}),
  }
  try {
    tlsContext({ ca: client.cert, client })
    return client
  } catch (cause) {
    throw new AccessError(
      'missing',
      `the \`clientCertificate\` of the endpoint ${name} cannot be used (${messageOf(cause)}). ` +
        'Both parts must be in PEM and belong together; an encrypted key needs `passphrase`',
      { cause },
    )
  }
}

function textOf(value: NonNullable<HttpKeys['body']>): string {
  return typeof value === 'string' ? value : readSecret(value.secret)
}

function hasSecrets({ login, clientCertificate, body, headers = {} }: HttpKeys): boolean {
  return [login, clientCertificate, body, ...Object.values(headers)].some(part => typeof part === 'object')
}
