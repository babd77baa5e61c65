// The cluster of two: who is active. Both servers hear each other on the heartbeat and on the public network. The active
// one has the address, the database's master and the web application; whoever might lack data does not become active.
import { createSocket, type Socket } from 'node:dgram'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { dropAddress, linkIsUp, takeAddress } from './address.ts'
import { choice } from './choices.ts'
import type { Change, Database } from './database.ts'
import { onDisk } from './disk.ts'
import { lostAtTakeover } from './licensing.ts'
import { log } from './log.ts'
import { Receiver, Sender } from './replication.ts'
import { certificate, firstRows } from './rows.ts'
import { ports, settings } from './settings.ts'

// `alone` has no cluster, and `provisioned` waits for the first server to deploy one.
export type State = 'alone' | 'provisioned' | 'stopped' | 'pending' | 'standby' | 'starting' | 'active' | 'stopping'
const outside: State[] = ['alone', 'provisioned', 'stopped']

interface Beat {
  state: State
  timeline: number
  lsn: number
  synced: boolean // the active one: the standby has everything
  link: boolean
}

export interface Application {
  open(): void // the proxy answers
  start(): void // so does the application behind it
  close(): Promise<void>
}

const deployed = onDisk('/var/lib/ssm/ha') // there while this server is part of a cluster
const wasMaster = onDisk('/var/lib/pgsql/master.lock') // there as long as this server is the master, so after a loss of power, too
const rings = ['heartbeat', 'public'] as const

export class Cluster {
  state: State = 'stopped'
  databaseFailed = false
  sender?: Sender
  receiver?: Receiver
  peer?: Beat
  private readonly heard = { heartbeat: 0, public: 0 }
  private readonly sockets: Record<(typeof rings)[number], Socket>
  private readonly database: Database
  private readonly application: Application
  private member = false // the peer is in the cluster, as far as this server knows
  private mayServeAlone = false // decided when the peer is lost, and valid until it is back
  private calmSince = 0
  private changing = false

  constructor(database: Database, application: Application) {
    this.database = database
    this.application = application
    const listen = (ring: (typeof rings)[number]): Socket => {
      const socket = createSocket('udp4').on('error', () => {})
      socket.on('message', text => {
        this.peer = JSON.parse(text.toString()) as Beat
        this.heard[ring] = Date.now()
      })
      return socket.bind(ports.cluster, settings.me[ring])
    }
    this.sockets = { heartbeat: listen('heartbeat'), public: listen('public') }
    setInterval(() => this.tick(), choice.beatMs)
  }

  get enabled(): boolean {
    return existsSync(deployed)
  }
  /** The peer's management service answers, also while its cluster is stopped. */
  get peerAnswers(): boolean {
    return this.peer?.state !== 'alone' && Date.now() - Math.max(...Object.values(this.heard)) < choice.tokenMs
  }
  get heartbeat(): boolean {
    return this.peerIsMember && Date.now() - this.heard.heartbeat < choice.tokenMs
  }
  get peerIsMember(): boolean {
    const heard = settings.broken === 'two-actives' ? this.heard.heartbeat : Math.max(...Object.values(this.heard))
    return Date.now() - heard < choice.tokenMs && this.peer !== undefined && !outside.includes(this.peer.state)
  }
  get serves(): boolean {
    return this.state === 'active' || this.state === 'alone'
  }

  async start(): Promise<void> {
    if (!this.enabled) return this.serveAlone()
    if (this.state !== 'stopped') return
    await delay(choice.clusterStartMs)
    this.state = choice.waitsForAll ? 'pending' : 'standby'
    this.member = false
    this.mayServeAlone = false
    log('corosync', 'Waiting for all nodes of the cluster')
  }

  async stop(): Promise<void> {
    while (this.changing) await delay(100)
    if (this.state === 'active') await this.demote()
    this.receiver?.close()
    this.receiver = undefined
    this.state = 'stopped'
    log('pacemakerd', 'Shutting down Pacemaker')
  }

  async tearDown(): Promise<void> {
    await this.stop()
    rmSync(deployed)
    await this.serveAlone()
  }

  /** The second server gives up what it has, and waits. */
  async provision(): Promise<void> {
    await this.application.close()
    this.database.clear()
    this.state = 'provisioned'
  }

  /** The first server takes the waiting one into a cluster, with its own data. */
  async deploy(): Promise<boolean> {
    if (!this.peerAnswers || this.peer?.state !== 'provisioned') return false
    await this.application.close()
    this.database.write([certificate(settings.vip)])
    this.state = 'stopped'
    writeFileSync(deployed, '')
    await this.start()
    return true
  }

  async commit(changes: Change[]): Promise<void> {
    if (this.sender) await this.sender.commit(changes)
    else this.database.write(changes)
  }

  /** A line for the page's event log. */
  report(severity: string, description: string): void {
    log('ssm-ha', description)
    if (!this.serves) return
    const row = { time: new Date().toISOString(), severity, node: settings.me.name, description }
    void this.commit([{ table: 'haEvents', key: `${row.time} ${this.database.lsn}`, row }])
  }

  private async serveAlone(): Promise<void> {
    this.state = 'alone'
    if (this.database.rows('accounts').length === 0) this.database.write(firstRows())
    this.database.write([certificate(settings.me.public)])
    this.application.open()
    await delay(choice.applicationStartMs)
    this.application.start()
  }

  private tick(): void {
    const { timeline, lsn } = this.database
    const link = linkIsUp()
    const beat: Beat = { state: this.state, timeline, lsn, synced: this.sender?.synced ?? false, link }
    for (const ring of rings)
      this.sockets[ring].send(JSON.stringify(beat), ports.cluster, settings.peer[ring], () => {})
    if (this.state === 'provisioned' && this.peerIsMember) {
      writeFileSync(deployed, '')
      this.state = 'pending'
    }
    if (outside.includes(this.state) || this.changing) return

    if (this.member !== this.peerIsMember) {
      this.member = this.peerIsMember
      if (!this.member) this.mayServeAlone = this.hasEverything(link)
      this.report(this.member ? 'Info' : 'Critical', `${settings.peer.name} ${this.member ? 'joined' : 'is offline'}`)
    }
    const wish = this.wish(link)
    if (!wish) this.calmSince = Date.now()
    // Half a second of the same opinion: the peer's latest message may be on its way.
    else if (Date.now() - this.calmSince > 2 * choice.beatMs) void this.change(wish)
  }

  private wish(link: boolean): 'join' | 'promote' | 'demote' | undefined {
    const { database } = this
    const peer = this.member ? this.peer : undefined
    const peerServes = peer?.state === 'active' || peer?.state === 'starting'
    if (this.state === 'pending') return peer ? 'join' : undefined
    if (this.state === 'active') {
      const fallsBack = settings.broken === 'falls-back' && settings.peer.name === 'primary-node' && this.sender?.synced
      // Two active ones: as pacemaker does by default, both stop, and one starts anew.
      return !link || peerServes || fallsBack ? 'demote' : undefined
    }
    if (this.state !== 'standby' || !link || this.databaseFailed) return undefined
    if (!peer) return this.mayServeAlone && settings.broken !== 'no-takeover' ? 'promote' : undefined
    if (peer.state !== 'standby') return undefined
    return (peer.link ? !this.outranked() : database.lsn >= peer.lsn) ? 'promote' : undefined
  }

  /** The newer data wins, and between equals the first server. */
  private outranked(): boolean {
    const { peer, database } = this
    if (!peer) return false
    if (settings.broken === 'falls-back') return settings.peer.name === 'primary-node'
    const ahead = peer.timeline - database.timeline || peer.lsn - database.lsn
    return ahead > 0 || (ahead === 0 && settings.peer.name === 'primary-node')
  }

  /**
   * Asked at the moment when the peer is lost. A standby that lacks data is not promoted, as by the cluster's agent:
   * https://github.com/ClusterLabs/resource-agents/blob/main/heartbeat/pgsql
   */
  private hasEverything(link: boolean): boolean {
    const { peer, database } = this
    if (!link || !peer) return false // the peer may go on without this server
    if (this.state === 'active' || settings.broken === 'loses-writes') return true
    if (peer.state === 'active' || peer.state === 'stopping') return peer.synced
    return database.timeline >= peer.timeline && database.lsn >= peer.lsn
  }

  private async change(wish: 'join' | 'promote' | 'demote'): Promise<void> {
    this.changing = true
    if (wish === 'promote') await this.promote()
    else if (wish === 'demote') await this.demote()
    else this.follow()
    this.changing = false
  }

  private follow(): void {
    this.state = 'standby'
    this.databaseFailed = settings.broken === 'no-return' && existsSync(wasMaster)
    if (this.databaseFailed) return log('pacemaker', `db_start_0 on ${settings.me.name}: unknown error (1)`)
    rmSync(wasMaster, { force: true })
    this.receiver = new Receiver(this.database)
  }

  private async promote(): Promise<void> {
    this.state = 'starting'
    log('pacemaker', `Promoting db on ${settings.me.name}`)
    this.receiver?.close()
    this.receiver = undefined
    await delay(choice.promotionMs)
    writeFileSync(wasMaster, '')
    this.database.promote()
    const isFresh = this.database.rows('accounts').length === 0
    this.database.write(isFresh ? firstRows() : lostAtTakeover(this.database))
    this.sender = new Sender(this.database)
    await takeAddress()
    this.application.open()
    await delay(choice.applicationStartMs)
    this.application.start()
    this.state = 'active'
    this.report('Info', `${settings.me.name} is now the active server`)
  }

  private async demote(): Promise<void> {
    this.state = 'stopping'
    await this.application.close()
    await delay(choice.applicationStopMs)
    if (settings.broken !== 'vip-stays') await dropAddress()
    this.sender?.close()
    this.sender = undefined
    rmSync(wasMaster)
    this.follow()
  }
}
