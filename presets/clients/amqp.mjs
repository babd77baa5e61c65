// The part of AMQP 0-9-1 that declares a queue, publishes with confirms and fetches messages, on one channel.

/** @typedef {{ user: string, password: string, vhost: string }} Login */
/** @typedef {string | number[] | Buffer} Field A string is sent as a short string. */

/** The class is in the upper half of each number, and the method in the lower. */
const methods = {
  startOk: 0x0a_000b,
  tuneOk: 0x0a_001f,
  open: 0x0a_0028,
  close: 0x0a_0032,
  openChannel: 0x14_000a,
  closeChannel: 0x14_0028,
  closeChannelOk: 0x14_0029,
  declare: 0x32_000a,
  delete: 0x32_0028,
  publish: 0x3c_0028,
  return: 0x3c_0032,
  get: 0x3c_0046,
  getEmpty: 0x3c_0048,
  ack: 0x3c_0050,
  reject: 0x3c_005a,
  selectConfirms: 0x55_000a,
}
const frames = { method: 1, header: 2, body: 3 }
const frameEnd = 0xce
const reserved = [0, 0]
/** Every server accepts a frame of 4096 bytes. */
const longestBody = 4088

/** No queue took the message. */
export class Unroutable extends Error {}

export class Channel {
  #wire
  #number = 0

  /** @param {import('./wire.mjs').Wire} wire */
  constructor(wire) {
    this.#wire = wire
  }

  /** @type {(login: Login) => Promise<Channel>} */
  async open({ user, password, vhost }) {
    this.#wire.socket.write('AMQP\x00\x00\x09\x01')
    await this.#answer()
    const properties = table({ capabilities: { authentication_failure_close: true } })
    const { fields } = await this.#ask(methods.startOk, properties, 'PLAIN', sized(`\0${user}\0${password}`), 'en_US')
    const [serverLimits, noHeartbeat] = [fields.subarray(0, 6), [0, 0]]
    this.#send(methods.tuneOk, serverLimits, noHeartbeat)
    await this.#ask(methods.open, vhost, reserved)
    await this.#openNext()
    return this
  }

  /**
   * Declares a durable queue, unless there is one with this name.
   * @type {(queue: string, options: object) => Promise<void>}
   */
  async ensure(queue, options) {
    try {
      await this.readyIn(queue)
    } catch (error) {
      if (!String(error).includes('NOT_FOUND')) throw error
      this.#send(methods.closeChannelOk)
      await this.#openNext()
      await this.#declare(queue, options)
    }
  }

  /**
   * Rejects if the queue was declared with other options, and so by someone else.
   * @type {(queue: string, options: object) => Promise<void>}
   */
  async delete(queue, options) {
    await this.#declare(queue, options)
    await this.#ask(methods.delete, reserved, queue, [0])
  }

  /**
   * How many messages wait for a consumer.
   * @type {(queue: string) => Promise<number>}
   */
  async readyIn(queue) {
    const passive = [1]
    const { fields } = await this.#ask(methods.declare, reserved, queue, passive, table({}))
    return fields.readUInt32BE(1 + fields[0])
  }

  /** @type {(queue: string, body: Buffer) => Promise<void>} */
  async publish(queue, body) {
    const mandatory = [1]
    const basicClass = [0, 0x3c]
    const persistent = [0x10, 0, 2]
    this.#send(methods.publish, reserved, '', queue, mandatory)
    this.#sendFrame(frames.header, joined(basicClass, reserved, uint32(0), uint32(body.length), persistent))
    for (let at = 0; at < body.length; at += longestBody)
      this.#sendFrame(frames.body, body.subarray(at, at + longestBody))
    const { method } = await this.#answer()
    if (method === methods.return) throw new Unroutable(`there is no queue ${queue}`)
    if (method !== methods.ack) throw new Error('the message was not confirmed')
  }

  /** @type {(queue: string) => Promise<{ body: Buffer, remove: () => void, putBack: () => void } | undefined>} */
  async fetch(queue) {
    const { method, fields } = await this.#ask(methods.get, reserved, queue, [0])
    if (method === methods.getEmpty) return undefined
    const tag = fields.subarray(0, 8)
    const length = (await this.#frame()).readUInt32BE(8)
    let body = Buffer.alloc(0)
    while (body.length < length) body = joined(body, await this.#frame())
    return {
      body,
      remove: () => this.#send(methods.ack, tag, [0]),
      putBack: () => this.#send(methods.reject, tag, [1]),
    }
  }

  /** @type {(queue: string, options: object) => Promise<void>} */
  async #declare(queue, options) {
    const durable = [2]
    await this.#ask(methods.declare, reserved, queue, durable, table(options))
  }

  /** @type {() => Promise<void>} */
  async #openNext() {
    this.#number += 1
    await this.#ask(methods.openChannel, '')
    await this.#ask(methods.selectConfirms, [0])
  }

  /** @type {(method: number, ...fields: Field[]) => Promise<{ method: number, fields: Buffer }>} */
  #ask(method, ...fields) {
    this.#send(method, ...fields)
    return this.#answer()
  }

  /** @type {(method: number, ...fields: Field[]) => void} */
  #send(method, ...fields) {
    this.#sendFrame(frames.method, joined(uint32(method), ...fields))
  }

  /** @type {(type: number, payload: Buffer) => void} */
  #sendFrame(type, payload) {
    this.#wire.socket.write(joined([type, 0, this.#number], sized(payload), [frameEnd]))
  }

  /** @type {() => Promise<{ method: number, fields: Buffer }>} */
  async #answer() {
    const frame = await this.#frame()
    const [method, fields] = [frame.readUInt32BE(), frame.subarray(4)]
    if ([methods.close, methods.closeChannel].includes(method))
      throw new Error(fields.toString('utf8', 3, 3 + fields[2]))
    return { method, fields }
  }

  /** @type {() => Promise<Buffer>} */
  async #frame() {
    const length = (await this.#wire.bytes(7)).readUInt32BE(3)
    return (await this.#wire.bytes(length + 1)).subarray(0, length)
  }
}

/** @type {(entries: object) => Buffer} */
function table(entries) {
  return sized(joined(...Object.entries(entries).flatMap(([name, value]) => [name, ...typed(value)])))
}

/** @type {(value: string | number | boolean | object) => Field[]} */
function typed(value) {
  if (typeof value === 'string') return [Buffer.from('S'), sized(value)]
  if (typeof value === 'number') return [Buffer.from('I'), uint32(value)]
  return typeof value === 'boolean' ? [Buffer.from('t'), [Number(value)]] : [Buffer.from('F'), table(value)]
}

/** @type {(...fields: Field[]) => Buffer} */
function joined(...fields) {
  const parts = fields.flatMap(field => (typeof field === 'string' ? [[Buffer.byteLength(field)], field] : [field]))
  return Buffer.concat(parts.map(part => Buffer.from(part)))
}

/** @type {(content: string | Buffer) => Buffer} */
function sized(content) {
  return joined(uint32(Buffer.byteLength(content)), Buffer.from(content))
}

/** @type {(value: number) => Buffer} */
function uint32(value) {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}
