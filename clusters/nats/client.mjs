// The clients of a JetStream stream. They speak NATS's text protocol, so that the example needs no driver:
// https://docs.nats.io/reference/reference-protocols/nats-protocol
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { defineWorkload } from 'haywire'

/** @typedef {string[]} Servers The addresses of the servers, beginning with the one in use. */
/** @typedef {{ err_code: number, description: string }} Refusal */
/** @typedef {{ first_seq: number, last_seq: number }} State */
/** @typedef {{ error?: Refusal, state?: State, message?: { data: string } }} Answer */
/** @typedef {{ subject: string, body?: object, id?: string }} Request */

const timeoutMs = 2000
const noMessageFound = 10037

/** All connections share it, so that only one has to find out that a server is gone. */
const /** @type {Servers} */ servers = []

export default defineWorkload({
  connect({ nodes }) {
    if (servers.length === 0) servers.push(...nodes.map(({ address }) => address))
    return servers
  },
  // The stream stores a message only once for each id, so it does no harm if two servers get it.
  write: (servers, record) => askAny(servers, { subject: 'records', body: record, id: record.name }),
  async read(servers, prefix) {
    const { state } = await askAny(servers, { subject: '$JS.API.STREAM.INFO.RECORDS' })
    const { first_seq = 1, last_seq = 0 } = state ?? {}
    const records = []
    for (let seq = Math.max(first_seq, 1); seq <= last_seq; seq += 1) {
      const { message } = await askAny(servers, { subject: '$JS.API.STREAM.MSG.GET.RECORDS', body: { seq } })
      if (message) records.push(JSON.parse(Buffer.from(message.data, 'base64').toString()))
    }
    return records.filter(({ name }) => name.startsWith(prefix))
  },
  // The stream holds nothing but test data.
  remove: servers => askAny(servers, { subject: '$JS.API.STREAM.PURGE.RECORDS' }),
})

/**
 * Moves on to the next server after an error, as NATS's own clients do.
 * @type {(servers: Servers, request: Request) => Promise<Answer>}
 */
async function askAny(servers, request) {
  for (let left = servers.length - 1; left > 0; left -= 1) {
    const [server = ''] = servers
    try {
      return await ask(server, request)
    } catch {
      if (servers[0] === server) servers.push(...servers.splice(0, 1))
    }
  }
  return ask(servers[0] ?? '', request)
}

/** @type {(host: string, request: Request) => Promise<Answer>} */
async function ask(host, { subject, body = {}, id }) {
  const socket = connect({ host, port: 4222, signal: AbortSignal.timeout(timeoutMs) })
  try {
    await once(socket, 'connect')
    const inbox = `_INBOX.${randomUUID()}`
    const header = `NATS/1.0\r\n${id === undefined ? '' : `Nats-Msg-Id: ${id}\r\n`}\r\n`
    const message = header + JSON.stringify(body)
    const publish = `HPUB ${subject} ${inbox} ${Buffer.byteLength(header)} ${Buffer.byteLength(message)}`
    socket.write(`CONNECT {"verbose":false,"headers":true}\r\nSUB ${inbox} 1\r\n${publish}\r\n${message}\r\n`)
    // The answer is the only line that is JSON.
    for await (const line of createInterface(socket)) if (line.startsWith('{')) return unlessRefused(JSON.parse(line))
    throw new Error(`${host} closed the connection`)
  } finally {
    socket.destroy()
  }
}

/** @type {(answer: Answer) => Answer} */
function unlessRefused(answer) {
  if (answer.error && answer.error.err_code !== noMessageFound) throw new Error(answer.error.description)
  return answer
}
