// The endpoints of an Expressway cluster: every peer serves at its own address.
import { readSecret } from '../../access/secrets.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'

/**
 * A twin answers on the test host's own CPUs, where these probes take a tenth of a core for each peer. A larger twin is
 * therefore probed at the total rate of two peers.
 */
const mostAtFullRate = 4

export function peerEndpointsOf(target: ExpresswayTarget): Endpoint[] {
  const { nodes, web } = target
  const { port, ca } = web
  const slower = target.twin && nodes.length > mostAtFullRate ? nodes.length / 2 : 1
  return nodes.flatMap(({ name, addresses }) => {
    const certifiedAs = certifiedName(name, target)
    return addresses.public === undefined
      ? []
      : [
          {
            name: 'web',
            node: name,
            host: addresses.public,
            port,
            everyMs: 100 * slower,
            http: {
              secure: true,
              ...(ca ? { ca: readSecret(ca) } : {}),
              ...(certifiedAs === undefined ? {} : { certifiedAs }),
              pinned: target.trustedCertificates,
              path: '/login',
              everyMs: 500 * slower,
            },
          },
        ]
  })
}
