// The keys that shape an HTTP request, which endpoints and sources share.
import { isIP } from 'node:net'
import { z } from 'zod'
import { jumpPattern } from '../../text/ssh-names.ts'
import { rememberedIn } from '../../text/variables.ts'
import { maybeSecret, secretRef, type Mistake } from './fields.ts'

const token = /^[\w!#$%&'*+.^`|~-]+$/
export const headerValue = /^[\t -~]*$/
export const hostName = z.string().regex(/^[\w-]+(?:\.[\w-]+)*\.?$/, 'must be a host name: app.example.com')

export const httpFields = {
  via: z
    .string()
    .regex(jumpPattern, 'must be `direct`, or a jump host as for `ssh -J`')
    .optional()
    .describe('The jump host to connect from, or `direct`. Default: the jump host of the nodes.'),
  method: z
    .string()
    .regex(token, 'must be an HTTP method: POST')
    .toUpperCase()
    .optional()
    .describe('The HTTP method. Default: GET, or POST if there is a `body`.'),
  body: maybeSecret.optional().describe('The body of the HTTP request: a text, or a reference to a secret.'),
  headers: z
    .record(z.string(), maybeSecret)
    .optional()
    .meta({ textKind: 'pattern', description: 'HTTP headers, by name. Each is a text, or a reference to a secret.' }),
  login: z
    .strictObject({
      user: z.string().min(1).meta({ textKind: 'name', description: 'The user name.' }),
      password: secretRef.describe('The password, as `env:NAME` or `file:/path`.'),
    })
    .optional()
    .describe('The login for HTTP basic authentication.'),
  ca: secretRef.optional().describe('The only CA certificates to trust, in PEM, as `env:NAME` or `file:/path`.'),
  clientCertificate: z
    .strictObject({
      certificate: secretRef.describe('The certificate in PEM, as `env:NAME` or `file:/path`.'),
      privateKey: secretRef.describe('Its private key in PEM, as `env:NAME` or `file:/path`.'),
      passphrase: secretRef.optional().describe("The private key's passphrase, as `env:NAME` or `file:/path`."),
    })
    .optional()
    .describe("The client's certificate, for mutual TLS."),
  serverName: hostName
    .refine(name => isIP(name) === 0, 'must be a host name, not an address')
    .optional()
    .describe(
      "The name in the server's certificate, and the `Host` header of a `url`. `NODE` in it is the node's name.",
    ),
}

/** `isVariable` says which further placeholders the request may use. */
export function headerMistakes(
  headers: Record<string, unknown> = {},
  isVariable?: (name: string) => boolean,
): Mistake[] {
  return Object.entries(headers).flatMap(([name, value]): Mistake[] => {
    const path = ['headers', name]
    if (!token.test(name)) return [[path, 'is not the name of an HTTP header']]
    if (typeof value !== 'string') return []
    const isRemembered = rememberedIn(value).some(variable => isVariable?.(variable))
    if (/authorization$|^cookie$|token$|api-?key$/i.test(name) && !isRemembered)
      return [[path, 'is a secret: refer to its whole value as env:NAME or file:/path']]
    return headerValue.test(value) ? [] : [[path, 'must be one line of ASCII text']]
  })
}
