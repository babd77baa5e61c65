// Streaming replication over the heartbeat network: what a client was told is stored is on both servers, while both run.
import { createConnection, createServer, type Server, type Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { choice } from './choices.ts'
import type { Base, Change, Database, Entry } from './database.ts'
import { ports, settings } from './settings.ts'

const port = ports.database

type ToStandby = { base: Base } | { entry: Entry } | { alive: number } | { streaming: true }
type ToMaster = { lsn: number; branch: string }

interface Standby {
  socket: Socket
  address: string
  since: Date
  state: 'startup' | 'backup' | 'catchup' | 'streaming'
  flushed: number
  heard: number
}

/** The master's side. */
export class Sender {
  standby?: Standby
  private readonly server: Server
  private readonly clock: NodeJS.Timeout
  private readonly database: Database
  private waiting: { lsn: number; done: () => void }[] = []

  constructor(database: Database) {
    this.database = database
    this.server = createServer(socket => this.welcome(socket)).listen(port, settings.me.heartbeat)
    this.clock = setInterval(() => this.keepAlive(), 1000)
  }

  get synced(): boolean {
    return this.standby?.state === 'streaming'
  }

  /** Resolves when the change is safe: on both disks, or on this one once the standby is known to be gone. */
  async commit(changes: Change[]): Promise<void> {
    const entry = this.database.write(changes)
    if (settings.broken === 'loses-writes') {
      setTimeout(() => this.send({ entry }), 20_000)
      return
    }
    if (!this.standby || this.standby.state === 'startup' || this.standby.state === 'backup') return
    this.send({ entry: settings.broken === 'not-replicated' ? withoutAccounts(entry) : entry })
    await new Promise<void>(done => this.waiting.push({ lsn: entry.lsn, done }))
  }

  close(): void {
    clearInterval(this.clock)
    this.server.close()
    this.standby?.socket.end()
    this.release(Infinity)
  }

  private welcome(socket: Socket): void {
    this.standby?.socket.destroy()
    const address = socket.remoteAddress?.replace('::ffff:', '') ?? ''
    const standby: Standby = { socket, address, since: new Date(), state: 'startup', flushed: 0, heard: Date.now() }
    this.standby = standby
    socket.on('error', () => socket.destroy())
    socket.on('close', () => void this.lost(standby))
    eachLine(socket, line => {
      standby.heard = Date.now()
      const { lsn, branch } = JSON.parse(line) as ToMaster
      if (standby.state === 'startup') return void this.catchUp(standby, lsn, branch)
      standby.flushed = lsn
      if (standby.state === 'catchup' && (lsn >= this.database.lsn || settings.broken === 'loses-writes')) {
        standby.state = 'streaming'
        this.send({ streaming: true })
      }
      this.release(lsn)
    })
  }

  private async catchUp(standby: Standby, lsn: number, branch: string): Promise<void> {
    const missing = this.database.since(lsn, branch)
    if (missing && settings.broken !== 'not-replicated') {
      standby.state = 'catchup'
      for (const entry of missing) this.send({ entry })
    } else {
      // Another history: the standby gets a whole copy, like a server that was a master itself.
      standby.state = 'backup'
      await delay(choice.baseBackupMs)
      standby.state = 'catchup'
      this.send({ base: this.database.base() })
    }
    this.keepAlive()
  }

  private keepAlive(): void {
    if (!this.standby) return
    if (Date.now() - this.standby.heard > choice.replicationTimeoutMs) this.standby.socket.destroy()
    else if (this.standby.state !== 'backup') this.send({ alive: this.database.lsn })
  }

  private async lost(standby: Standby): Promise<void> {
    if (this.standby !== standby) return
    this.standby = undefined
    // The cluster's messages tell the standby that it is behind, before a client is told of a change it does not have.
    await delay(4 * choice.beatMs)
    if (!this.standby) this.release(Infinity)
  }

  private send(message: ToStandby): void {
    if (this.standby && this.standby.state !== 'backup') this.standby.socket.write(`${JSON.stringify(message)}\n`)
  }

  private release(lsn: number): void {
    const safe = this.waiting.filter(commit => commit.lsn <= lsn)
    this.waiting = this.waiting.filter(commit => commit.lsn > lsn)
    for (const { done } of safe) done()
  }
}

/** The standby's side: connects, again and again, until it is closed. */
export class Receiver {
  streaming = false
  private readonly database: Database
  private socket?: Socket
  private closed = false
  private retry?: NodeJS.Timeout

  constructor(database: Database) {
    this.database = database
    this.connect()
  }

  close(): void {
    this.closed = true
    clearTimeout(this.retry)
    this.socket?.destroy()
  }

  private connect(): void {
    const socket = createConnection({ host: settings.peer.heartbeat, port, localAddress: settings.me.heartbeat })
    this.socket = socket
    socket.setTimeout(choice.replicationTimeoutMs + choice.baseBackupMs, () => socket.destroy())
    const report = (): void => {
      const { lsn, branch } = this.database
      socket.write(`${JSON.stringify({ lsn, branch } satisfies ToMaster)}\n`)
    }
    socket.on('connect', report)
    socket.on('error', () => socket.destroy())
    socket.on('close', () => {
      this.streaming = false
      if (!this.closed) this.retry = setTimeout(() => this.connect(), 500)
    })
    eachLine(socket, line => {
      if (this.closed) return
      const message = JSON.parse(line) as ToStandby
      if ('base' in message) this.database.restore(message.base)
      if ('entry' in message && message.entry.lsn > this.database.lsn) this.database.append(message.entry)
      if ('streaming' in message) this.streaming = true
      this.database.replayed = this.database.lsn
      report()
    })
  }
}

function eachLine(socket: Socket, use: (line: string) => void): void {
  const ignore = (): void => {} // the socket's own listener closes it
  createInterface({ input: socket }).on('error', ignore).on('line', use)
}

function withoutAccounts(entry: Entry): Entry {
  return { ...entry, changes: entry.changes.filter(({ table }) => table !== 'virtualAccounts') }
}
