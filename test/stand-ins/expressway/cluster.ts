// How peers know each other: every peer asks every other one each second, and subordinates fetch the primary's
// configuration every so often. Nothing is elected: the configuration primary is whom the administrator named.
import { X509Certificate } from 'node:crypto'
import { lookup } from 'node:dns/promises'
import { readFileSync } from 'node:fs'
import { Agent, createServer, request } from 'node:https'
import { isIP } from 'node:net'
import { checkServerIdentity, type TLSSocket } from 'node:tls'
import type { Alarm } from './alarms.ts'
import { digest, type Content } from './database.ts'
import { limits, timings } from './facts.ts'
import type { Machine } from './machine.ts'
import type { Registration } from './sip.ts'

const communicationPort = 4372
const management = { process: 'management', user: 'system' } as const

export type Report = {
  name: string
  startedAt: number
  primary: string
  members: string
  tls: string
  alarms: Alarm[]
  registrations: Registration[]
}
export type Peer = {
  id: number
  typed: string // as the administrator typed it
  address?: string
  state: 'self' | 'unknown' | 'active' | 'failed'
  since: number
  certificate: string
  report?: Report
}

export function joinCluster(machine: Machine) {
  const { database, log, alarms, installation } = machine
  const key = readFileSync('/etc/expressway/server.key')
  const certificate = readFileSync('/etc/expressway/server.pem')
  const ca = readFileSync('/etc/expressway/ca.pem', 'utf8')
  const me = `clusterdb@${installation.name}.${database.get('IP DNS Domain Name')}`
  const peers = new Map<number, Peer>()
  const synchronisation = { last: 0, next: 0, done: false }

  // What was saved when the machine started is in force; TLS verification and membership change by a restart alone.
  const tlsMode = (): string => database.get('Alternates Cluster TLSVerification')
  const tlsInForce = tlsMode()
  let tlsShared = tlsInForce
  const enforced = tlsInForce === 'Enforcing' && !machine.has('enforce-ignored')
  let ownAddressInForce: string | undefined

  const typedPeers = (): [number, string][] =>
    Array.from({ length: limits.peers }, (_, i): [number, string] => [
      i + 1,
      database.get(`Alternates Peer ${i + 1} Address`),
    ]).filter(([, typed]) => typed)
  const members = (): string =>
    [database.get('Alternates Cluster Name'), ...typedPeers().map(([id, typed]) => `${id}=${typed}`)].join(' ')
  const self = (): Peer | undefined => [...peers.values()].find(({ state }) => state === 'self')
  const others = (): Peer[] => [...peers.values()].filter(({ state }) => state !== 'self')
  const primary = (): Peer | undefined => peers.get(Number(database.get('Alternates ConfigurationPrimary')))

  const report = (): Report => ({
    name: database.get('SystemUnit Name'),
    startedAt: machine.startedAt,
    primary: database.get('Alternates ConfigurationPrimary'),
    members: members(),
    tls: tlsMode(),
    alarms: alarms.all(),
    registrations: machine.sip.own(),
  })

  const agent = new Agent({ keepAlive: true, maxSockets: 2, maxCachedSessions: 0 }) // resumed sessions show no certificate
  async function ask<T>(peer: Peer, path: string, body?: unknown): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>()
    const outgoing = request({
      agent,
      host: peer.address,
      port: communicationPort,
      path,
      method: body ? 'POST' : 'GET',
      key,
      cert: certificate,
      ca,
      servername: isIP(peer.typed) ? '' : peer.typed,
      rejectUnauthorized: enforced,
      checkServerIdentity: (_, other) => checkServerIdentity(peer.typed, other),
      signal: AbortSignal.timeout(timings.peerSilenceMs),
    })
    outgoing.on('error', reject).on('response', incoming => {
      peer.certificate = judgeCertificate(incoming.socket as TLSSocket, peer.typed)
      let text = ''
      incoming
        .setEncoding('utf8')
        .on('data', part => (text += part))
        .on('error', reject)
      incoming.on('end', () => {
        if (incoming.statusCode === 200) resolve(JSON.parse(text) as T)
        else reject(new Error(`${peer.typed} answered ${incoming.statusCode}`))
      })
    })
    outgoing.end(body ? JSON.stringify(body) : undefined)
    return promise
  }

  createServer({ key, cert: certificate, ca, requestCert: true, rejectUnauthorized: false }, (incoming, outgoing) => {
    const from = incoming.socket.remoteAddress?.replace('::ffff:', '')
    const socket = incoming.socket as TLSSocket
    const peer = others().find(({ address }) => address === from)
    const valid = peer && judgeCertificate(socket, peer.typed) === 'Valid'
    // Peers that are not on the list, or have not restarted into the cluster, are no members.
    if (!peer || !ownAddressInForce || (enforced && !valid)) return void outgoing.writeHead(403).end()
    if (incoming.url === '/report') return void outgoing.end(JSON.stringify(report()))
    if (incoming.url === '/configuration') return void outgoing.end(JSON.stringify(database.shared()))
    if (incoming.url === '/tls') {
      let text = ''
      incoming.setEncoding('utf8').on('data', part => (text += part))
      incoming.on('end', () => {
        database.set('Alternates Cluster TLSVerification', JSON.parse(text) as string, management)
        outgoing.end('true')
      })
      return
    }
    outgoing.writeHead(404).end()
  }).listen(communicationPort)

  async function resolveName(typed: string): Promise<string | undefined> {
    if (isIP(typed)) return typed
    return lookup(typed, { family: isIP(installation.address) }).then(
      ({ address }) => address,
      () => undefined,
    )
  }

  async function readPeerList(): Promise<void> {
    const typed = new Map(typedPeers())
    for (const id of peers.keys()) if (!typed.has(id)) peers.delete(id)
    for (const [id, name] of typed) {
      let peer = peers.get(id)
      if (peer?.typed !== name) {
        peer = { id, typed: name, state: 'unknown', since: Date.now(), certificate: 'Unknown' }
        peers.set(id, peer)
      }
      peer.address = await resolveName(name)
      if (peer.address !== installation.address) continue
      peer.state = 'self'
      peer.certificate = judgeOwnCertificate(certificate, ca, name)
    }
  }

  const lostOnce = new Set<string>()
  async function look(peer: Peer): Promise<void> {
    try {
      if (machine.has('never-rejoins') && lostOnce.has(peer.typed)) throw new Error('stays away')
      const answer = await ask<Report>(peer, '/report')
      peer.report = answer
      if (peer.state !== 'active') Object.assign(peer, { state: 'active', since: Date.now() })
    } catch (cause) {
      const refused = refusals[(cause as NodeJS.ErrnoException).code ?? '']
      if (refused) peer.certificate = `Invalid (${refused})`
      if (peer.state === 'active') logLoss(peer, String(cause))
      if (peer.state === 'active') lostOnce.add(peer.typed)
      if (peer.state !== 'failed') Object.assign(peer, { state: 'failed', since: Date.now(), report: undefined })
    }
  }

  function logLoss(peer: Peer, reason: string): void {
    const node = `clusterdb@${peer.typed}`
    const write = (level: string, detail: string, more: [string, string][] = []): void =>
      log.developer('', [
        ['Module', 'developer.clusterdb.cdb'],
        ['Level', level],
        ['Node', me],
        ['PID', '<0.159.0>'],
        ['Detail', detail],
        ...more,
        ['Node', node],
      ])
    write('INFO', 'Processed mnesia_down event from accessible node')
    write('ERROR', 'Inconsistent Database', [['Context', 'from mnesia system - mnesia down']])
    write('INFO', 'Connecting database on mnesia running_partitioned_network event')
    write('INFO', 'Ready to perform node connection transaction')
    write('INFO', 'Running node connection transaction')
    write('WARN', 'Failed connecting to node', [['Reason', reason.replaceAll('"', "'")]])
  }

  function judge(): void {
    const clustered = peers.size > 0
    const lost = others().some(({ state }) => state === 'failed') && !machine.has('no-alarm')
    alarms.stand('20006', lost)
    alarms.stand('20004', lost)
    alarms.stand(
      '20005',
      [...peers.values()].some(({ address }) => !address),
    )
    alarms.stand('20015', clustered && !self())
    alarms.stand('20007', clustered && (self()?.typed !== ownAddressInForce || tlsMode() !== tlsInForce))
    alarms.stand('20018', clustered && database.get('H323 Mode') !== 'On')
    alarms.stand('20019', clustered && !database.get('Alternates Cluster Name'))
    alarms.stand('40049', peers.size > 1 && tlsInForce === 'Permissive')
    alarms.stand('15028', isAnother(certificate, readFileSync('/etc/expressway/server.pem')))
    alarms.stand('15015', database.get('SystemUnit Maintenance Mode') === 'On')
  }

  async function synchronise(): Promise<void> {
    const write = (location: string, fields: [string, string][]): void =>
      log.developer('replication', [
        ['Module', 'developer.replication'],
        ['Level', 'INFO'],
        ['CodeLocation', location],
        ...fields,
      ])
    const own = self()
    const first = primary()
    synchronisation.next = Date.now() + timings.synchronisationMs
    if (!own || !ownAddressInForce || !first) return
    write('clusterconfigurationsynchroniser(270)', [['Detail', 'Starting synchronisation']])
    const addresses = [...peers.values()]
      .map(({ address, typed }) => `u'(${address} ${typed.split('.')[0]})'`)
      .join(', ')
    write('clusterconfigurationutils(750)', [
      ['AlternateIPAddresses', `[${addresses}]`],
      ['ConfigurationMasterIndex', String(first.id - 1)],
      ['LocalPeerIndex', String(own.id - 1)],
    ])
    const known = others().flatMap(({ report: other }) => other ?? [])
    const disagreement = known.some(other => other.primary !== database.get('Alternates ConfigurationPrimary'))
    const isPrimary = first.state === 'self'
    alarms.stand('20017', disagreement)
    alarms.stand('20016', !isPrimary && first.state === 'failed' && !machine.has('no-alarm'))
    alarms.stand('20012', !isPrimary && first.report !== undefined && first.report.members !== members())
    if (isPrimary) {
      const detail =
        'This peer is the cluster master, local configuration has already been replicated to the other peers'
      write('clusterconfigurationsynchroniser(257)', [['Detail', detail]])
    } else if (first.state !== 'active' || disagreement || first.report?.members !== members()) {
      return
    } else if (!(await takeFrom(first))) {
      const detail = 'This peer is not the cluster master, local configuration is already up to date'
      write('clusterconfigurationsynchroniser(254)', [['Detail', detail]])
    }
    Object.assign(synchronisation, { last: Date.now(), done: true })
    write('clusterconfigurationsynchroniser(336)', [['Detail', 'Synchronisation completed successfully']])
  }

  // The mode of TLS verification goes to the other peers at once, unlike other configuration.
  function shareTlsMode(): void {
    if (tlsMode() === tlsShared) return
    tlsShared = tlsMode()
    const active = others().filter(({ state }) => state === 'active')
    void Promise.allSettled(active.map(peer => ask(peer, '/tls', tlsShared)))
  }

  async function takeFrom(first: Peer, force = false): Promise<boolean> {
    const theirs = await ask<Content>(first, '/configuration')
    if (first.report) database.set('Alternates Cluster TLSVerification', first.report.tls, management)
    if (digest(theirs) === digest(database.shared())) return false
    if (machine.has('not-replicated') && !force && self()?.id === peers.size) return false
    if (machine.has('subordinate-keeps') && !force) {
      // The planted defect: entries that the primary lacks stay.
      const known = new Set(theirs.lists.denyList.map(row => row['Pattern String']))
      theirs.lists.denyList.push(...database.rows('denyList').filter(row => !known.has(row['Pattern String'])))
    }
    database.takeOver(theirs)
    return true
  }

  async function start(): Promise<void> {
    await readPeerList()
    ownAddressInForce = self()?.typed
    // Peers synchronise at their own times, some seconds apart.
    const phaseMs = 4_000 + (self()?.id ?? 0) * 2_500
    synchronisation.next = Date.now() + phaseMs
    const looking = new Set<string>()
    setInterval(() => {
      void readPeerList().then(() => {
        for (const peer of ownAddressInForce ? others() : []) {
          if (!peer.address || looking.has(peer.typed)) continue
          looking.add(peer.typed)
          void look(peer).finally(() => looking.delete(peer.typed))
        }
        judge()
        shareTlsMode()
      })
      if (Date.now() < synchronisation.next) return
      synchronise().catch(cause => console.error('synchronisation:', String(cause)))
    }, 1000)
  }
  start().catch(cause => {
    throw cause
  })

  return {
    peers: () => [...peers.values()].sort((a, b) => a.id - b.id),
    others,
    primary,
    synchronisation,
    databaseStatus: (): string => (ownAddressInForce ? (synchronisation.done ? 'Active' : 'Initialising') : 'Disabled'),
    report,
    isFactoryResetPending: () => ownAddressInForce !== undefined && typedPeers().length === 0,
    async forceUpdate(): Promise<void> {
      const first = primary()
      if (!first || first.state === 'self') throw new Error('This command is for subordinate peers')
      if (first.state !== 'active') throw new Error('The configuration primary cannot be reached')
      await takeFrom(first, true)
    },
  }
}
export type Cluster = ReturnType<typeof joinCluster>

const isAnother = (one: Buffer, other: Buffer): boolean =>
  new X509Certificate(one).fingerprint256 !== new X509Certificate(other).fingerprint256

const otherName = 'Common Name in certificate does not match'
const expired = 'Certificate has expired'
const untrusted = 'Certificate is not trusted'
const refusals: Record<string, string> = {
  ERR_TLS_CERT_ALTNAME_INVALID: otherName,
  CERT_HAS_EXPIRED: expired,
  DEPTH_ZERO_SELF_SIGNED_CERT: untrusted,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: untrusted,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: untrusted,
}

function judgeCertificate(socket: TLSSocket, typed: string): string {
  const other = socket.getPeerCertificate()
  if (!other?.subject) return 'Unknown'
  if (checkServerIdentity(typed, other)) return `Invalid (${otherName})`
  if (Date.parse(other.valid_to) < Date.now()) return `Invalid (${expired})`
  return socket.authorized ? 'Valid' : `Invalid (${untrusted})`
}

function judgeOwnCertificate(pem: Buffer, ca: string, typed: string): string {
  const own = new X509Certificate(pem)
  const named = isIP(typed) ? own.checkIP(typed) : own.checkHost(typed)
  if (!named) return `Invalid (${otherName})`
  if (Date.parse(own.validTo) < Date.now()) return `Invalid (${expired})`
  const authorities = ca.match(/-----BEGIN[^]+?-----END CERTIFICATE-----/g) ?? []
  const signed = authorities.some(authority => own.verify(new X509Certificate(authority).publicKey))
  return signed ? 'Valid' : `Invalid (${untrusted})`
}
