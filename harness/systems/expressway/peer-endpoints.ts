// The endpoints of an Expressway cluster: every peer serves at its own address.
import { readSecret } from '../../access/secrets.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'

export function peerEndpointsOf(target: ExpresswayTarget): Endpoint[] {
  const { nodes, web } = target
  const { port, ca } = web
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
            everyMs: 100,
            http: {
              secure: true,
              ...(ca ? { ca: readSecret(ca) } : {}),
              ...(certifiedAs === undefined ? {} : { certifiedAs }),
              path: '/login',
              everyMs: 500,
            },
          },
        ]
  })
}
