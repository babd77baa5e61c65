// Decides which endpoints are probed from a jump host. It never tries a direct connection first, because a lab's
// private address may belong to another machine on this host's network.
import { lastHopOf } from '../../access/ssh/openssh/host.ts'
import type { OpenSshHost, TargetNode } from '../../target/target.ts'
import type { NetworkEndpoint } from './endpoint.ts'

/** A tunnel of the user's own. */
const onThisHost = /^\w+:\/\/(?:localhost|127\.[\d.]+|\[::1\])(?=[:/]|$)/

/** `nodes` are the ones that may serve the endpoint. It is behind a jump host if they all are. */
export function jumpHostOf(
  { url, via }: Pick<NetworkEndpoint, 'url' | 'via'>,
  nodes: readonly TargetNode[],
): OpenSshHost | undefined {
  if (via === 'direct') return undefined
  const logins = nodes.map(({ ssh }) => ssh)
  if (via !== undefined) return lastHopOf(via, logins[0]?.config ?? (process.env.HAYWIRE_SSH_CONFIG || undefined))
  const jumpHosts = logins.map(login => login?.openSsh?.jumpHost)
  return onThisHost.test(url) || jumpHosts.includes(undefined) ? undefined : jumpHosts[0]
}
