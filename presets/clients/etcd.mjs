// The clients of etcd. They use gRPC, because the JSON gateway refuses a certificate that names a user.
// The numbers of the fields are those in etcd's rpc.proto.
import { connect } from 'node:http2'
import { defineWorkload } from 'haywire'
import { Client, serversAmong } from './client.mjs'
import { call, decoded } from './grpc.mjs'
import { expanded, readOnce, tlsFrom } from './settings.mjs'

/** @typedef {import('./grpc.mjs').Request} Request */
/** @typedef {(method: string, request: Request) => Promise<import('./grpc.mjs').Fields>} Ask */
/** @typedef {{ port: number, tls?: import('./settings.mjs').Tls, user: string, password: string }} Settings */

const settingsIn = readOnce(readSettings)
/** All connections share it, because a login needs quorum and a tenth of a second of CPU. */
let token = ''

export default defineWorkload({
  connect: ({ shell, ...places }) => clientOf(places, shell),
  connectToNode: ({ shell, node }) => clientOf({ nodes: [node], endpoints: [] }, shell),
  close: client => client.close(),
  // A record has only one content, so it does no harm if two members store it.
  write: (client, { name, content }) => client.askAny(put(name, content)),
  writeKept: (client, { name, content }) => client.askAndWait(put(name, content)),
  read: (client, prefix) => client.askAny(ask => recordsIn(ask, rangeOf(prefix))),
  remove: (client, prefix) => client.askAny(ask => ask('KV/DeleteRange', rangeOf(prefix))),
  set: (client, { name, value }) => client.askOnce(put(name, value)),
  get: (client, name) => valueOf(client, name, { serializable: false }),
})

/** @type {(client: Client<Ask>, name: string, options: { serializable: boolean }) => Promise<string | undefined>} */
export async function valueOf(client, name, { serializable }) {
  const [record] = await client.askOnce(ask => recordsIn(ask, { 1: name, 7: Number(serializable) }))
  return record?.content
}

/** @type {(places: import('./client.mjs').Places, shell: import('./settings.mjs').Shell) => Promise<Client<Ask>>} */
async function clientOf(places, shell) {
  const settings = await settingsIn(shell)
  return new Client(serversAmong(places, settings.port, ['tcp', 'http', 'https']), wire => logIn(wire, settings))
}

/** @type {(shell: import('./settings.mjs').Shell) => Promise<Settings>} */
async function readSettings(shell) {
  const /** @type {typeof shell} */ withSettings = command => shell(`eval "$ETCD_FUNCTIONS"; ${command}`)
  const [scheme, port, login] = await expanded(withSettings, ['$scheme', '$port', '$login'])
  const { tls } = await tlsFrom(withSettings, { ca: '$ca', cert: '$cert', key: '$key' }, login)
  const [user, password = ''] = login.split(/:(.*)/s)
  return { port: Number(port), user, password, ...(scheme === 'https' && { tls }) }
}

/** @type {(wire: import('./wire.mjs').Wire, settings: Settings) => Promise<Ask>} */
async function logIn(wire, { tls, user, password }) {
  if (tls) await wire.startTls({ ...tls, ALPNProtocols: ['h2'] })
  const session = connect(tls ? 'https://etcd' : 'http://etcd', { createConnection: () => wire.socket })
  // The calls report the error.
  session.on('error', () => undefined)
  const /** @type {(headers: object) => Ask} */ askWith = headers => (method, request) =>
      call(session, { ':path': `/etcdserverpb.${method}`, ...headers }, request)
  if (user === '') return askWith({})
  return async (method, request) => {
    try {
      if (token) return await askWith({ token })(method, request)
    } catch (error) {
      // Tokens expire, and etcd has then not looked at the request.
      if (!String(error).includes('invalid auth token')) throw error
    }
    token = String((await askWith({})('Auth/Authenticate', { 1: user, 2: password }))[2])
    return askWith({ token })(method, request)
  }
}

/** @type {(key: string, value: string) => (ask: Ask) => Promise<unknown>} */
function put(key, value) {
  return ask => ask('KV/Put', { 1: key, 2: value })
}

/** @type {(ask: Ask, range: Request) => Promise<{ name: string, content: string }[]>} */
async function recordsIn(ask, range) {
  const { 2: pairs = [] } = await ask('KV/Range', range)
  return pairs.map(decoded).map(({ 1: key, 5: value = '' }) => ({ name: String(key), content: String(value) }))
}

/** @type {(prefix: string) => Request} */
function rangeOf(prefix) {
  return { 1: prefix, 2: `${prefix}\u{10FFFF}` }
}
