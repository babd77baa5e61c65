// Opens TCP connections from a jump host, and tells a failure of their destination from one of the jump host itself.
import { setTimeout as pause } from 'node:timers/promises'
import type { OpenSshHost } from '../../../target/target.ts'
import { ForwardedSocket } from './forwarded-socket.ts'
import { logIn } from './master.ts'
import type { MuxChannel } from './mux-channel.ts'
import type { Mux } from './mux.ts'

/**
 * When a login is replaced by a new one. SSH cannot cancel a connection attempt, so during an outage they pile up in
 * sshd, which usually has 1024 file descriptors. `ssh` never frees a refused channel, and has 16384.
 */
const worn = { pending: 300, refused: 4000 }
/** The pause after a failed login, in ms: many in a row would get this host banned. */
const retryAfterMs = 5000

interface Line {
  mux: Mux
  pending: number
  refused: number
  open: number
}

const jumpHosts = new Map<string, JumpHost>()

/** One login for each jump host and thread. It does not keep the process alive, and ends with it. */
export function jumpHostAt(to: OpenSshHost): JumpHost {
  const key = JSON.stringify(to)
  const kept = jumpHosts.get(key) ?? new JumpHost(to)
  jumpHosts.set(key, kept)
  return kept
}

export class JumpHost {
  readonly name: string
  readonly #to: OpenSshHost
  #line: Line | undefined
  #loggingIn: Promise<Line> | undefined
  /** since when there has always been a login, by `performance.now()` */
  #upSince = Infinity
  #ping: Promise<boolean> | undefined

  constructor(to: OpenSshHost) {
    this.name = `the jump host ${to.host}`
    this.#to = to
  }

  /** Rejects with an AccessError if the login fails. */
  async ready(): Promise<void> {
    await this.#current()
  }

  /** The jump host resolves the name. */
  connect({ host, port }: { host: string; port: number }): ForwardedSocket {
    return new ForwardedSocket(
      this.#current().then(line => this.#open(line, 'direct-tcpip', host, port, '127.0.0.1', 0)),
    )
  }

  /** Whether it has been logged in to since that time of `performance.now()`, and still answers. */
  async isUpSince(since: number, withinMs: number): Promise<boolean> {
    if (!this.#line || this.#upSince > since) return false
    // Every server refuses a channel of an unknown type, without asking the network.
    this.#ping ??= this.#open(this.#line, 'ping@haywire').opening.then(opening => {
      this.#ping = undefined
      return opening !== 'lost'
    })
    const answered = new AbortController()
    const late = pause(withinMs, false, { signal: answered.signal }).catch(() => false)
    return Promise.race([this.#ping, late]).finally(() => answered.abort())
  }

  /** A worn login serves until the next one is there. */
  #current(): Promise<Line> {
    const line = this.#line
    if (line && line.pending < worn.pending && line.refused < worn.refused) return Promise.resolve(line)
    this.#loggingIn ??= this.#logIn()
    return line ? Promise.resolve(line) : this.#loggingIn
  }

  #logIn(): Promise<Line> {
    const loggingIn = logIn(this.name, this.#to).then(mux => {
      const [old, line] = [this.#line, { mux, pending: 0, refused: 0, open: 0 }]
      mux.unref()
      this.#line = line
      this.#loggingIn = undefined
      if (old) this.#retire(old)
      else this.#upSince = performance.now()
      void mux.closed.then(() => {
        if (this.#line === line) this.#line = undefined
      })
      return line
    })
    loggingIn.catch(() => setTimeout(() => (this.#loggingIn = undefined), retryAfterMs).unref())
    return loggingIn
  }

  /** Waits until its last attempts have been given up, and its keep-alive connections have ended. */
  #retire(line: Line): void {
    const timer = setInterval(() => line.open === 0 && line.mux.close(), retryAfterMs).unref()
    void line.mux.closed.then(() => clearInterval(timer))
  }

  #open(line: Line, ...request: Parameters<Mux['open']>): MuxChannel {
    const channel = line.mux.open(...request)
    line.pending += 1
    void channel.opening.then(opening => {
      line.pending -= 1
      if (opening !== 'open') return void (line.refused += 1)
      line.open += 1
      return void channel.once('close', () => (line.open -= 1))
    })
    return channel
  }
}
