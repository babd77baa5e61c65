// One SSH channel (RFC 4254, section 5) as a stream: a command's session, or a forwarded TCP connection.
import { Duplex, Readable } from 'node:stream'
import type { Channel } from '../../transport.ts'
import { messages, type Field, type Fields } from './wire.ts'

/** OpenSSH's own sizes. */
export const windowBytes = 2 * 1024 * 1024
export const packetBytes = 32 * 1024

/** `refusal` has the server's reason code and words. `lost` means that the connection ended before an answer. */
export type Opening = 'open' | 'lost' | { refusal: number; said: string }

export class MuxChannel extends Duplex implements Channel {
  readonly stderr = new Readable({ read: () => undefined })
  /** resolves with the server's answer to the request for this channel */
  readonly opening: Promise<Opening>
  readonly #opened: (opening: Opening) => void
  readonly #sendMessage: (message: number, fields: Field[]) => void
  readonly #forget: () => void
  readonly #replies: ((granted: boolean) => void)[] = []
  #peer: { id: number; window: number; packet: number } | undefined
  /** a write that waits for the channel to open or for its window to grow */
  #waiting: (() => void) | undefined
  #consumed = 0
  #code: number | null | undefined
  #closing = false
  #over = false

  constructor(send: (message: number, fields: Field[]) => void, forget: () => void) {
    super({ autoDestroy: false, emitClose: false })
    const { promise, resolve } = Promise.withResolvers<Opening>()
    this.opening = promise
    this.#opened = resolve
    this.#sendMessage = send
    this.#forget = forget
  }

  /** Resolves with whether the server granted it. */
  request(type: string, ...details: Field[]): Promise<boolean> {
    if (this.#over) return Promise.resolve(false)
    this.#send(messages.request, type, true, ...details)
    return new Promise(resolve => {
      this.#replies.push(resolve)
    })
  }

  /** A channel that is still opening is closed as soon as it is open. */
  close(): void {
    this.#send(messages.close)
    this.#closing = true
    this.resume().stderr.resume()
  }

  /** Ends the channel without another message, because the connection or the channel is gone. */
  lose(): void {
    if (this.#over) return
    this.#over = true
    this.#forget()
    this.#opened('lost')
    for (const reply of this.#replies.splice(0)) reply(false)
    // The reader must get all output before `close`, even if it has not attached its listeners yet.
    const drained = [this, this.stderr].map(
      (stream: Readable) =>
        new Promise(resolve => {
          if (stream.readableEnded || stream.readableLength === 0) resolve(undefined)
          else stream.once('end', resolve)
          stream.push(null)
        }),
    )
    void Promise.all(drained).then(() => setImmediate(() => this.emit('close', this.#code)))
  }

  receive(message: number, fields: Fields): void {
    switch (message) {
      case messages.confirmation:
        this.#peer = { id: fields.number(), window: fields.number(), packet: fields.number() }
        if (this.#closing) this.#sendMessage(messages.close, [this.#peer.id])
        this.#opened('open')
        return this.#resumeWriting()
      case messages.refusal:
        this.#opened({ refusal: fields.number(), said: fields.bytes().toString() })
        return this.lose()
      case messages.windowAdjust:
        if (this.#peer) this.#peer.window += fields.number()
        return this.#resumeWriting()
      case messages.data:
        return this.#deliver(this, fields.bytes())
      case messages.extendedData:
        fields.number()
        return this.#deliver(this.stderr, fields.bytes())
      case messages.eof:
        return void this.push(null)
      case messages.request:
        return this.#asked(fields)
      case messages.success:
      case messages.failure:
        return this.#replies.shift()?.(message === messages.success)
      case messages.close:
        this.#send(messages.close)
        return this.lose()
    }
  }

  override _read(): void {
    // The server sends without being asked.
  }

  override _write(bytes: Buffer, encoding: BufferEncoding, done: () => void): void {
    let rest = bytes
    const peer = this.#peer
    while (peer && peer.window > 0 && peer.packet > 0 && rest.length > 0) {
      const part = rest.subarray(0, Math.min(peer.window, peer.packet, packetBytes))
      this.#send(messages.data, part)
      peer.window -= part.length
      rest = rest.subarray(part.length)
    }
    if (rest.length === 0) done()
    else this.#waiting = () => this._write(rest, encoding, done)
  }

  override _final(done: () => void): void {
    this.#send(messages.eof)
    done()
  }

  #send(message: number, ...fields: Field[]): void {
    if (this.#peer && !this.#closing && !this.#over) this.#sendMessage(message, [this.#peer.id, ...fields])
  }

  #resumeWriting(): void {
    const waiting = this.#waiting
    this.#waiting = undefined
    waiting?.()
  }

  #deliver(stream: Readable, bytes: Buffer): void {
    if (!this.#closing) stream.push(bytes)
    this.#consumed += bytes.length
    if (this.#consumed < windowBytes / 2) return
    this.#send(messages.windowAdjust, this.#consumed)
    this.#consumed = 0
  }

  /** Any other request is sshd's keepalive, which a refusal answers. */
  #asked(fields: Fields): void {
    const [type, wantsReply] = [fields.bytes().toString(), fields.boolean()]
    if (type === 'exit-status') this.#code = fields.number()
    else if (type === 'exit-signal') this.#code = null
    if (wantsReply) this.#send(messages.failure)
  }
}
