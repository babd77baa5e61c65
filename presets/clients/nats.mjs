// The clients of a JetStream stream. They speak NATS's text protocol, so that they need no driver:
// https://docs.nats.io/reference/reference-protocols/nats-protocol
import { randomUUID } from 'node:crypto'
import { defineWorkload } from 'haywire'
import { Client, serversAmong } from './client.mjs'
import { expanded, readOnce, tlsFrom } from './settings.mjs'

/** @typedef {import('./wire.mjs').Wire} Wire */
/** @typedef {{ first_seq: number, last_seq: number }} State */
/** @typedef {{ err_code: number, description: string }} Refusal */
/** @typedef {{ error?: Refusal, state?: State, message?: { data: string } }} Answer */
/** @typedef {{ subject: string, body?: object, id?: string, acceptedError?: number }} Request */
/** @typedef {{ port: number, login: object } & Awaited<ReturnType<typeof tlsFrom>>} Settings */

const stream = 'HAYWIRE'
const subject = 'haywire.records'
const noMessageFound = 10037
const streamExists = 10058
/** A new stream answers after its first election. */
const electionMs = 10_000
const settingsIn = readOnce(readSettings)
let replicas = 3

export default defineWorkload({
  async connect({ shell, ...places }) {
    const settings = await settingsIn(shell)
    replicas = Math.min(places.nodes.length, 5)
    return new Client(serversAmong(places, settings.port), wire => logIn(wire, settings)).connected()
  },
  close: client => client.close(),
  async setup(client) {
    const body = { name: stream, subjects: [subject], storage: 'file', num_replicas: replicas }
    await client.askAny(api('CREATE', { body, acceptedError: streamExists }), electionMs)
  },
  // The stream stores a message only once for each id, so it does no harm if two servers get it.
  write: (client, record) => client.askAny(publish(record)),
  writeKept: (client, record) => client.askAndWait(publish(record)),
  read: async (client, prefix) => (await allRecords(client)).filter(({ name }) => name.startsWith(prefix)),
  async remove(client, prefix) {
    const all = await allRecords(client)
    const own = all.filter(({ name }) => name.startsWith(prefix))
    if (own.length === all.length) await client.askAny(api('PURGE'))
    else for (const { seq } of own) await client.askAny(api('MSG.DELETE', { body: { seq, no_erase: true } }))
  },
})

/** @type {(shell: import('./settings.mjs').Shell) => Promise<Settings>} */
async function readSettings(shell) {
  const [urls, user, pass, token] = await expanded(shell, ['$NATS_URL', '$NATS_USER', '$NATS_PASSWORD', '$NATS_TOKEN'])
  return {
    port: Number(/:(\d+)$/.exec(urls)?.[1] ?? 4222),
    login: { user, pass, auth_token: token },
    ...(await tlsFrom(shell, { ca: '$NATS_CA', cert: '$NATS_CERT', key: '$NATS_KEY' }, pass || token)),
  }
}

/** @type {(wire: Wire, settings: Settings) => Promise<Wire>} */
async function logIn(wire, { login, tls, hasFiles }) {
  const greeting = await lineWith('INFO', wire)
  if (hasFiles || greeting.includes('"tls_required":true')) await wire.startTls(tls)
  wire.socket.write(`CONNECT ${JSON.stringify({ verbose: false, headers: true, ...login })}\r\nPING\r\n`)
  await lineWith('PONG', wire)
  return wire
}

/** @type {(client: Client<Wire>) => Promise<{ name: string, content: string, seq: number }[]>} */
async function allRecords(client) {
  const { state } = await client.askAny(api('INFO'))
  const records = []
  for (let seq = Math.max(state.first_seq, 1); seq <= state.last_seq; seq += 1) {
    const { message } = await client.askAny(api('MSG.GET', { body: { seq }, acceptedError: noMessageFound }))
    if (message) records.push({ ...JSON.parse(Buffer.from(message.data, 'base64').toString()), seq })
  }
  return records
}

/** @type {(record: { name: string }) => (wire: Wire) => Promise<Answer>} */
function publish(record) {
  return wire => ask(wire, { subject, body: record, id: record.name })
}

/** @type {(action: string, request?: Partial<Request>) => (wire: Wire) => Promise<Answer>} */
function api(action, request) {
  return wire => ask(wire, { subject: `$JS.API.STREAM.${action}.${stream}`, ...request })
}

/** @type {(wire: Wire, request: Request) => Promise<Answer>} */
async function ask(wire, { subject, body = {}, id, acceptedError }) {
  // Each request has its own inbox, so that a second answer cannot acknowledge the next request.
  const inbox = `_INBOX.${randomUUID()}`
  const header = `NATS/1.0\r\n${id === undefined ? '' : `Nats-Msg-Id: ${id}\r\n`}\r\n`
  const message = header + JSON.stringify(body)
  const command = `HPUB ${subject} ${inbox} ${Buffer.byteLength(header)} ${Buffer.byteLength(message)}`
  wire.socket.write(`SUB ${inbox} ${inbox}\r\nUNSUB ${inbox} 1\r\n${command}\r\n${message}\r\n`)
  // The answer is the only line that is JSON.
  const /** @type {Answer} */ answer = JSON.parse(await lineWith('{', wire))
  if (answer.error && answer.error.err_code !== (acceptedError ?? 'none')) throw new Error(answer.error.description)
  return answer
}

/** @type {(start: string, wire: Wire) => Promise<string>} */
async function lineWith(start, wire) {
  for (;;) {
    const line = await wire.line()
    if (line.startsWith(start)) return line
    if (line.startsWith('-ERR')) throw new Error(line)
    if (line === 'PING') wire.socket.write('PONG\r\n')
  }
}
