// A client for a peer's XML and REST APIs. Each request carries the administrator's username and password.
import { createHash } from 'node:crypto'
import { connect } from 'node:tls'
import { asEvidence } from '../../../text/secrets-in-text.ts'
import { readSecret } from '../../../access/secrets.ts'
import { tlsContext } from '../../../access/http/tls-context.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { limited } from '../../../time/deadline.ts'
import { certifiedName, webAddress, type ExpresswayTarget } from '../target.ts'
import { productTrial } from '../../../access/password-trial.ts'
import { exchangeAt, type HttpPlace, type HttpRequest, type HttpResponse } from '../../../access/http/exchange.ts'
import { requireValues, errorInXml, hasAlarmList } from '../parse/xml.ts'
import { bracketed } from '../../../text/ip-address.ts'
import { readFacts, textOrigin } from '../../shared/facts/read-facts.ts'
import { xmlAlarms } from '../facts/alarms.ts'
import { xmlPrimary } from '../facts/cluster-settings.ts'
import type { Sources } from './sources.ts'
import { Unreadable } from '../../../unreadable.ts'

/** A response takes about 10 ms, and up to a second just after another peer has failed. In ms. */
const answerLimitMs = 5000

const apiIsOff =
  'Since X15.2, API access is off by default for the default administrator: ' +
  'allow it under Users > Administrator accounts.'

/** The account may not use the API, which says nothing about the peer. */
export class ApiRefused extends Error {
  override name = 'ApiRefused'
}

/** The XML at a status or configuration path such as `/Status/Alarm`. Rejects if the peer does not return it. */
export function xmlAt(
  location: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<string> {
  return xmlOf(pathOf(location), node, target, signal)
}

/** The ids of a peer's own alarms. A published status document of X8.11 has `Warnings`, and no `Alarm`. */
export async function alarmsByXml(node: NodeLike, access: Sources, signal: AbortSignal): Promise<string[]> {
  const at = (location: string): Promise<string> =>
    getAsAdministrator(pathOf(location), node, access.target as ExpresswayTarget, signal)
  const ask = async (): Promise<string> => {
    const xml = await at('/Status/Alarm')
    return hasAlarmList(xml) ? xml : at('/Status/Warnings')
  }
  return (await readFacts({ ids: xmlAlarms }, textOrigin({ access, node: nameOf(node), signal }, ask))).ids
}

/** The number of the configuration primary. */
export async function primaryByXml(node: NodeLike, access: Sources, signal: AbortSignal): Promise<number> {
  const ask = (): Promise<string> => xmlAt('/Configuration/Alternates', node, access.target as ExpresswayTarget, signal)
  return (await readFacts({ xmlPrimary }, textOrigin({ access, node: nameOf(node), signal }, ask))).xmlPrimary
}

function pathOf(location: string): string {
  return `/getxml?location=${encodeURIComponent(location)}`
}

/** A short digest of a peer's cluster configuration, which management suites compare between peers. */
export async function clusterDigest(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string> {
  const xml = await xmlOf('/alternatesconfiguration.xml', node, target, signal)
  requireValues(xml)
  return createHash('sha256').update(xml.replaceAll(/\s+/g, ' ').trim()).digest('hex').slice(0, 8)
}

/** The cluster's peer addresses, from the REST API. */
export async function peersByRest(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<string[]> {
  const peers = JSON.parse(
    await getAsAdministrator('/api/v1/provisioning/common/cluster/peers', node, target, signal),
  ) as unknown
  if (!Array.isArray(peers))
    throw new Unreadable(`expected a list of peers; got ${JSON.stringify(peers).slice(0, 200)}`)
  const addresses = peers.map(peer => (peer as Record<string, unknown>).PeerAddress)
  if (addresses.includes(undefined)) throw new Unreadable('the REST API lists a peer without PeerAddress')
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
  const why = errorInXml(xml)
  if (why === undefined) return xml
  throw new Error(`nothing at ${decodeURIComponent(path)}: ${why}`)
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
  if (trial.refusal !== undefined) throw new ApiRefused(trial.refusal)
  const { status, body: text } = await ask(path, node, target, signal, {
    headers: { authorization: `Basic ${Buffer.from(`${username}:${readSecret(password)}`).toString('base64')}` },
    secureContext: tlsContext({ ca: ca && readSecret(ca) }),
    pinned: target.trustedCertificates,
  })
  const title = `${decodeURIComponent(path)} of ${nameOf(node)}`
  note(title, { title, text: () => asEvidence(text) })
  if (status === 200) {
    trial.accepted()
    return text
  }
  const failure = `${nameOf(node)} answered ${status} to ${path}: ${text.slice(0, 200)}`
  if (status !== 401 && status !== 403) throw new Error(failure)
  // `/api/management` has a switch of its own.
  const why = status === 403 && path.startsWith('/api/management/') ? failure : `${failure.trim()} ${apiIsOff}`
  if (status === 401) trial.rejected(why)
  throw new ApiRefused(why)
}

/**
 * Whether a peer serves its login form, which it does not while it starts. The certificate is not verified, because a
 * reset may have replaced it.
 */
export async function showsLogin(node: NodeLike, target: ExpresswayTarget, signal: AbortSignal): Promise<boolean> {
  const { status, body: text } = await ask('/login', node, target, signal, { verify: () => undefined })
  return status === 200 && /name="?password\b/i.test(text)
}

async function ask(
  path: string,
  node: NodeLike,
  target: ExpresswayTarget,
  signal: AbortSignal,
  options: Pick<HttpRequest, 'headers'> & Pick<HttpPlace, 'secureContext' | 'pinned' | 'verify'>,
): Promise<HttpResponse> {
  const url = new URL(path, `https://${bracketed(webAddress(nameOf(node), target))}:${target.web.port}`)
  const certifiedAs = certifiedName(nameOf(node), target)
  const outcome = await exchangeAt(url, { method: 'GET', certifiedAs, ...options }, answerLimitMs, signal)
  if ('answer' in outcome) return outcome.answer
  throw 'expired' in outcome ? outcome.expired : new Error(`${url.origin}: ${outcome.error}`)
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
