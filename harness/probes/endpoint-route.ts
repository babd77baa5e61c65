// Decides which endpoints are probed from a jump host or a client pod. It never tries a direct connection first,
// because a lab's private address may belong to another machine on this host's network.
import { lastHopOf } from '../access/ssh/openssh/host.ts'
import type { OpenSshHost, PodTarget, TargetNode } from '../target/target.ts'
import { relayOf } from '../kubernetes/clients/relay.ts'
import { AccessError } from '../access.ts'
import { eachNode } from '../endpoints/addresses.ts'
import { addressVariable } from '../own-commands.ts'

interface Route {
  url: string
  via?: string | undefined
}

/** A tunnel of the user's own. */
const onThisHost = /^\w+:\/\/(?:localhost|127\.[\d.]+|\[::1\])(?=[:/]|$)/

/** Undefined unless the endpoint is reached from inside a Kubernetes cluster. */
export function clientPodFor({ url, via }: Route, { kubernetes, nodes }: PodTarget): PodTarget | undefined {
  return kubernetes && via === undefined && !onThisHost.test(url) ? { kubernetes, nodes } : undefined
}

/** Rejects if Haywire's way to the client pod may be why `attempt` failed. */
export async function unlessRelayFailed<T>(
  pods: PodTarget | undefined,
  attempt: () => Promise<T>,
  hasFailed: (result: T) => boolean,
): Promise<T> {
  if (!pods) return attempt()
  await relayOf(pods).ready()
  const began = performance.now()
  const result = await attempt()
  if (hasFailed(result) && (await relayOf(pods).hasSpoiled(began, false))) throw relayFailure()
  return result
}

export function relayFailure(): AccessError {
  return new AccessError('broken', 'the connection to the client pod was slow or broken')
}

/** `nodes` are the ones that may serve the endpoint. It is behind a jump host if they all are. */
export function jumpHostOf({ url, via }: Route, nodes: readonly TargetNode[]): OpenSshHost | undefined {
  if (via === 'direct') return undefined
  const logins = nodes.map(({ ssh }) => ssh)
  if (via !== undefined) return lastHopOf(via, logins[0]?.config ?? (process.env.HAYWIRE_SSH_CONFIG || undefined))
  const jumpHosts = logins.map(login => login?.openSsh?.jumpHost)
  return onThisHost.test(url) || jumpHosts.includes(undefined) ? undefined : jumpHosts[0]
}

export const onTestHost = "runs on the test host, which cannot reach a pod's address"

/** For an endpoint or a source. Undefined if it can work. */
export function whyUnroutable(
  { page = '', url = page, via, clientCommand = '' }: Partial<Record<'page' | 'url' | 'via' | 'clientCommand', string>>,
  target: PodTarget,
): string | undefined {
  if (!target.kubernetes) return undefined
  if (addressVariable.test(clientCommand)) return `${onTestHost}: use a \`command\` or a \`url\``
  if (via !== undefined && (eachNode.test(url) || addressVariable.test(url)))
    return 'a pod is reached only from inside the cluster: remove `via`'
  if (/^(?:udp|ping):/.test(url) && clientPodFor({ url, via }, target))
    return 'the client pod relays only TCP: use a `command` for UDP or pings'
  return undefined
}
