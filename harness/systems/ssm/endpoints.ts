// Where clients of SSM On-Prem come in: the VIP, and for nobody but us each server's own address.
import { readSecret } from '../../access/secrets.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { certifiedName, ownAddresses, portOf, type SsmTarget } from './target.ts'

/** By the doors' names, what people call them. */
export const called = { vip: 'VIP' } as const

/**
 * What programs ask for first. Without a log-in the application refuses it; while it starts, or has no database, the
 * proxy before it answers with an error.
 */
export const readiness = {
  path: '/api/v1/accounts/-/virtual-accounts/-/tokens',
  // 403 by the module csr1k_smart_license; 401 is what RFC 9110 has for a client that has not said who it is.
  refusedWith: [403, 401],
}

/**
 * Releases differ in which of them they have, and one may have its tokens below the one and its data below the other:
 * centreon-plugins asks `/backend/oauth/token`, then `/api/v1/…`.
 */
export const prefixes = ['', '/backend'] as const

export function endpointsOf(target: SsmTarget): Endpoint[] {
  const port = portOf(target)
  const { vip, gui, nodes } = target
  const certifiedAs = certifiedName(target)
  return [
    {
      name: 'vip',
      host: vip,
      port,
      everyMs: 10,
      http: {
        secure: true,
        ...(gui.ca ? { ca: readSecret(gui.ca) } : {}),
        ...(certifiedAs === undefined ? {} : { certifiedAs }),
        path: readiness.path,
        orPaths: prefixes.slice(1).map(prefix => `${prefix}${readiness.path}`),
        serves: readiness.refusedWith,
        everyMs: 200,
        server: { cards: ownAddresses(target) },
      },
    },
    // A server's own address is asked only whether it serves there, not for how long.
    ...nodes.flatMap(({ name, addresses }) =>
      addresses.public ? [{ name: 'own', node: name, host: addresses.public, port, everyMs: 250 }] : [],
    ),
  ]
}
