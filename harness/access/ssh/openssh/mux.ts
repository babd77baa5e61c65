// Opens SSH channels through the control socket of a logged-in `ssh`, in the proxy mode of OpenSSH's PROTOCOL.mux. One
// `ssh` per channel would cost a process for every probe, and could not tell exit code 255 from a broken connection.
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { MuxChannel, packetBytes, windowBytes } from './mux-channel.ts'
import { encoded, Fields, messages, type Field } from './wire.ts'

const muxMessages = { hello: 0x1, proxy: 0x1000000f, proxyReply: 0x8000000f }
const muxVersion = 4

export class Mux {
  /** resolves when the connection has ended, for whatever reason */
  readonly closed: Promise<void>
  readonly #socket: Socket
  readonly #channels = new Map<number, MuxChannel>()
  readonly #proxying = Promise.withResolvers<void>()
  #receive = (packet: Buffer): void => this.#greeted(packet)
  #unread: Buffer = Buffer.alloc(0)
  #nextId = 0

  static async at(path: string): Promise<Mux> {
    const socket = connect(path)
    await once(socket, 'connect')
    const mux = new Mux(socket)
    await mux.#proxying.promise
    return mux
  }

  private constructor(socket: Socket) {
    this.#socket = socket
    socket.on('error', () => undefined).on('data', (more: Buffer) => this.#read(more))
    this.closed = new Promise(resolve => {
      socket.once('close', () => {
        this.#proxying.reject(new Error('ssh closed its control socket'))
        for (const channel of this.#channels.values()) channel.lose()
        resolve()
      })
    })
    this.#write(encoded([muxMessages.hello, muxVersion]))
    this.#write(encoded([muxMessages.proxy, 0]))
  }

  /** Asks the server for a channel (RFC 4254, 5.1), which can be written to at once. */
  open(type: string, ...details: Field[]): MuxChannel {
    const id = this.#nextId++
    const channel = new MuxChannel(
      (message, fields) => this.#send(message, fields),
      () => this.#channels.delete(id),
    )
    this.#channels.set(id, channel)
    if (this.#socket.destroyed) process.nextTick(() => channel.lose())
    else this.#send(messages.open, [type, id, windowBytes, packetBytes, ...details])
    return channel
  }

  close(): void {
    this.#socket.destroy()
  }

  /** Lets the process exit while the connection is open. */
  unref(): void {
    this.#socket.unref()
  }

  /** A packet of the proxy mode has no padding, so its first byte is 0. */
  #send(message: number, fields: Field[]): void {
    this.#write(Buffer.concat([Buffer.from([0, message]), encoded(fields)]))
  }

  #write(packet: Buffer): void {
    if (!this.#socket.destroyed) this.#socket.write(encoded([packet]))
  }

  #read(more: Buffer): void {
    this.#unread = this.#unread.length === 0 ? more : Buffer.concat([this.#unread, more])
    while (this.#unread.length >= 4) {
      const end = 4 + this.#unread.readUInt32BE()
      if (this.#unread.length < end) return
      const packet = this.#unread.subarray(4, end)
      this.#unread = this.#unread.subarray(end)
      this.#receive(packet)
    }
  }

  #greeted(packet: Buffer): void {
    const message = packet.readUInt32BE()
    if (message === muxMessages.hello) return
    if (message !== muxMessages.proxyReply) return this.close()
    this.#receive = next => this.#dispatch(next)
    this.#proxying.resolve()
  }

  #dispatch(packet: Buffer): void {
    const fields = new Fields(packet.subarray(2))
    this.#channels.get(fields.number())?.receive(packet[1] ?? 0, fields)
  }
}
