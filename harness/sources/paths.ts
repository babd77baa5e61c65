// Completes a source whose `page` or `url` is only a path, so that a test plan need name no address and no login.
import { AccessError } from '../access.ts'
import type { Source, SourceTarget } from './keys.ts'
import { eachNode } from '../endpoints/addresses.ts'
import { withLogin } from './page/logins.ts'

type AnyTarget = Partial<SourceTarget>

/** The server is that of the first web endpoint. A page also gets its login. */
export function withServer(source: Source, target: AnyTarget): Source {
  const path = source.page ?? source.url
  if (!path?.startsWith('/')) return source
  const server = serverOf(target)
  if (!server) throw new AccessError('missing', `the path ${path} needs an http or https endpoint without NODE`)
  const { origin } = new URL(server.url)
  if (source.page === undefined) return { ...server, ...source, url: origin + path }
  const { ca, serverName } = server
  return {
    ...(ca && { ca }),
    ...(serverName && { serverName }),
    ...withLogin(source, target, origin),
    page: origin + path,
  }
}

/** Its URL, and how to connect to it. */
export function serverOf({ doors: endpoints = {}, gui }: AnyTarget): (Source & { url: string }) | undefined {
  for (const endpoint of Object.values(endpoints))
    if ('url' in endpoint && endpoint.url.startsWith('http') && !eachNode.test(endpoint.url)) {
      const { url, via, ca, clientCertificate, serverName } = endpoint
      return { url, via, ca, clientCertificate, serverName }
    }
  return gui?.url === undefined ? undefined : { url: gui.url }
}
