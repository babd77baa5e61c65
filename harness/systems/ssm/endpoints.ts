// The endpoints of SSM On-Prem: the VIP that clients use, and each server's own address, which only Haywire probes.
import { readSecret } from '../../access/secrets.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { certifiedName, ownAddresses, portOf, type SsmTarget } from './target.ts'

/** Display names, by endpoint name. */
export const called = { vip: 'VIP' } as const

/**
 * The readiness request. A working application refuses it for lack of a login. While the application is starting or has
 * no database, its proxy returns an error instead.
 */
export const readiness = {
  path: '/api/v1/accounts/-/virtual-accounts/-/tokens',
  // 403 according to the csr1k_smart_license module; 401 is RFC 9110's status for an unauthenticated client.
  refusedWith: [403, 401],
}

/**
 * The API's path prefix depends on the release, and may differ between tokens and data: centreon-plugins requests
 * `/backend/oauth/token`, then `/api/v1/…`.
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
        pinned: target.trustedCertificates,
        path: readiness.path,
        orPaths: prefixes.slice(1).map(prefix => `${prefix}${readiness.path}`),
        serves: readiness.refusedWith,
        everyMs: 200,
        server: { cards: ownAddresses(target) },
      },
    },
    // Probed less often: it only shows whether the server serves there, and measures no outage.
    ...nodes.flatMap(({ name, addresses }) =>
      addresses.public ? [{ name: 'own', node: name, host: addresses.public, port, everyMs: 250 }] : [],
    ),
  ]
}
