// What makes a TCP connection that another machine has opened usable in place of a `net.Socket`.
import { Duplex } from 'node:stream'

export abstract class RemoteSocket extends Duplex {
  connecting = true

  constructor() {
    super({ allowHalfOpen: false })
  }

  get readyState(): 'opening' | 'open' | 'closed' {
    if (this.connecting) return 'opening'
    return this.readable && this.writable ? 'open' : 'closed'
  }

  resetAndDestroy(): this {
    return this.destroy()
  }

  // An HTTP agent calls these on a connection that it keeps. The real socket is on the other machine.
  setKeepAlive(_enable?: boolean, _delayMs?: number): this {
    return this
  }
  setTimeout = (): this => this
  ref = (): this => this
  unref = (): this => this

  override _read(): void {
    // What arrives is pushed at once.
  }

  protected noteConnected(): void {
    this.connecting = false
    this.emit('connect')
  }

  protected noteEnd(): void {
    this.push(null)
    // Like a socket, it ends even if nobody is reading.
    this.read(0)
  }
}
