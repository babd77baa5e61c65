// A client for a peer's XML and REST APIs. Each request carries the administrator's username and password.
import { createHash } from 'node:crypto'
import { request, type RequestOptions } from 'node:https'
import { connect, type ConnectionOptions } from 'node:tls'
import { asEvidence } from '../../../text/secrets-in-text.ts'
import { readSecret } from '../../../access/secrets.ts'
import { tlsContext } from '../../../access/http/tls-context.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { limited } from '../../../time/deadline.ts'
import { certifiedName, webAddress, type ExpresswayTarget } from '../target.ts'
import { productTrial } from '../../../access/password-trial.ts'

/** A response takes about 10 ms, and up to a second just after another peer has failed. In ms. */
const answerLimitMs = 5000

/** The XML at a status or configuration path such as `/Status/Alarm`. Rejects if the peer does not return it. */
export function xmlAt(
  location: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<string> {
  return xmlOf(`/getxml?location=${encodeURIComponent(location)}`, node, target, signal)
}

/** A short digest of a peer's cluster configuration, which management suites compare between peers. */
export async function clusterDigest(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string> {
  const xml = await xmlOf('/alternatesconfiguration.xml', node, target, signal)
  return createHash('sha256').update(xml.replaceAll(/\s+/g, ' ').trim()).digest('hex').slice(0, 8)
}

/** The cluster's peer addresses, from the REST API. */
export async function peersByRest(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string[]> {
  const peers = JSON.parse(
    await getAsAdministrator('/api/v1/provisioning/common/cluster/peers', node, target, signal),
  ) as unknown
  const addresses = Array.isArray(peers) ? peers.map(peer => (peer as Record<string, unknown>).PeerAddress) : []
  return addresses.filter(address => typeof address === 'string' && address !== '') as string[]
}

/** The peers that have an active record in a status resource of the REST API, such as `call/call`. */
export async function busyPeersByRest(
  resource: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<string[]> {
  const text = await getAsAdministrator(`/api/management/status/${resource}`, node, target, signal)
  const peers = JSON.parse(text) as { peer: string; records: { active?: unknown }[] }[]
  return peers.flatMap(({ peer, records }) => (records.some(({ active }) => String(active) === 'true') ? peer : []))
}

async function xmlOf(path: string, node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string> {
  const xml = await getAsAdministrator(path, node, target, signal)
  if (!xml.includes('XPathError')) return xml
  const why = /<Reason\b[^>]*>([^<]*)/.exec(xml)?.[1] ?? xml.slice(0, 200)
  throw new Error(`nothing at ${decodeURIComponent(path)}: ${why.trim()}`)
}

/** Sends a GET request as the administrator. */
async function getAsAdministrator(
  path: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<string> {
  const { username, password, ca } = target.web
  using trial = await productTrial(target, { at: 'API', place: nameOf(node), username, password }, signal)
  if (trial.refusal !== undefined) throw new Error(trial.refusal)
  const { status, text } = await ask(path, node, target, signal, {
    auth: `${username}:${readSecret(password)}`,
    secureContext: tlsContext({ ca: ca && readSecret(ca) }),
  })
  const title = `${decodeURIComponent(path)} of ${nameOf(node)}`
  note(title, { title, text: () => asEvidence(text) })
  if (status === 200) {
    trial.accepted()
    return text
  }
  const failure = `${nameOf(node)} answered ${status} to ${path}: ${text.slice(0, 200)}`
  if (status === 401) trial.rejected(failure)
  throw new Error(failure)
}

/**
 * Whether a peer serves its login form, which it does not while it starts. The certificate is not verified, because a
 * reset may have replaced it.
 */
export async function showsLogin(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<boolean> {
  const { status, text } = await ask('/login', node, target, signal, { rejectUnauthorized: false })
  return status === 200 && /name="?password\b/i.test(text)
}

function ask(
  path: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
  options: RequestOptions & Pick<ConnectionOptions, 'secureContext'>,
): Promise<{ status: number | undefined; text: string }> {
  const servername = certifiedName(nameOf(node), target)
  const limit = limited(answerLimitMs, signal)
  return new Promise<{ status: number | undefined; text: string }>((resolve, reject) => {
    const call = request(
      {
        host: webAddress(nameOf(node), target),
        port: target.web.port,
        ...(servername === undefined ? {} : { servername }),
        path,
        ...options,
        agent: false,
        signal: limit.signal,
      },
      response => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (part: string) => {
          text += part
        })
        response.once('error', reject)
        response.once('end', () => resolve({ status: response.statusCode, text }))
      },
    )
    call.once('error', reject)
    call.end()
  }).finally(() => limit[Symbol.dispose]())
}

/** The fingerprint of the certificate that a peer presents, without verifying it. */
export function certificateOf(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string> {
  const host = webAddress(nameOf(node), target)
  const limit = limited(answerLimitMs, signal)
  return new Promise<string>((resolve, reject) => {
    const socket = connect({ host, port: target.web.port, rejectUnauthorized: false }, () => {
      resolve(socket.getPeerCertificate().fingerprint256)
      socket.destroy()
    })
    socket.once('error', reject)
    limit.signal.addEventListener('abort', () => socket.destroy(new Error('the TLS handshake timed out')), {
      once: true,
    })
  }).finally(() => limit[Symbol.dispose]())
}

/** The alarm ids in the XML of `/Status/Alarm`. Throws if it lists alarms without an id. */
export function alarmsInXml(xml: string): string[] {
  const ids = [
    ...xml.matchAll(/<(?:Alarm)?ID\b[^>]*>\s*([^<\s]+)\s*</gi),
    ...xml.matchAll(/<Alarm\b[^>]*\sitem="(\d{5})"/gi),
  ].map(([, id = '']) => id)
  if (ids.length === 0 && />[^<]*[^<\s][^<]*</.test(xml))
    throw new Error(`expected an ID for each alarm; got ${xml.slice(0, 200)}`)
  return [...new Set(ids)].sort()
}
