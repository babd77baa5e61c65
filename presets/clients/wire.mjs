// A TCP connection that can change to TLS, and that is read by lines or by length.
import { once } from 'node:events'
import { connect } from 'node:net'
import { connect as connectTls } from 'node:tls'

export class Wire {
  #unread = Buffer.alloc(0)
  /** @type {AsyncIterator<Buffer> | undefined} */
  #parts
  #address

  /** @param {import('./client.mjs').Server} server */
  constructor({ address, port }) {
    this.#address = address
    // The next read reports the error.
    this.socket = connect({ host: address, port, noDelay: true }).on('error', () => undefined)
  }

  /** @type {(options: import('./settings.mjs').Tls) => Promise<void>} */
  async startTls(options) {
    this.socket = connectTls({ ...options, host: this.#address, socket: this.socket }).on('error', () => undefined)
    this.#parts = undefined
    await once(this.socket, 'secureConnect')
  }

  /** @type {(length: number) => Promise<Buffer>} */
  async bytes(length) {
    while (this.#unread.length < length) await this.#receive()
    const bytes = this.#unread.subarray(0, length)
    this.#unread = this.#unread.subarray(length)
    return bytes
  }

  /** @type {() => Promise<string>} */
  async line() {
    while (!this.#unread.includes('\n')) await this.#receive()
    return (await this.bytes(this.#unread.indexOf('\n') + 1)).toString().trimEnd()
  }

  /** @type {() => Promise<void>} */
  async #receive() {
    const { done, value } = await (this.#parts ??= this.socket[Symbol.asyncIterator]()).next()
    if (done) throw new Error('the server closed the connection')
    this.#unread = Buffer.concat([this.#unread, value])
  }
}
