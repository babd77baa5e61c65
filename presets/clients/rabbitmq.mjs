// The clients of a RabbitMQ queue. They use AMQP, because the management plugin may be off.
import { defineWorkload } from 'haywire'
import { Channel, Unroutable } from './amqp.mjs'
import { Client, serversAmong } from './client.mjs'
import { expanded, readOnce, tlsFrom } from './settings.mjs'

/** @typedef {{ name: string, content: string }} Stored */
/** @typedef {{ port: number, tls?: import('./settings.mjs').Tls, login: import('./amqp.mjs').Login }} Settings */

const queue = 'haywire'
/** Each read is a delivery, and by default RabbitMQ 4 drops a message after 20. */
const queueOptions = { 'x-queue-type': 'quorum', 'x-delivery-limit': 1_000_000 }
const confirmMs = 5000
const setupMs = 20_000
const readMs = 50_000
const settingsIn = readOnce(readSettings)
let isOwnQueue = false
let /** @type {Promise<unknown>} */ lastRead = Promise.resolve()

export default defineWorkload({
  async connect({ shell, ...places }) {
    const { port, tls, login } = await settingsIn(shell)
    // With the default of three replicas, a minority of five nodes could take the queue down.
    queueOptions['x-quorum-initial-group-size'] = Math.max(places.nodes.length, 3)
    return new Client(serversAmong(places, port), async wire => {
      if (tls) await wire.startTls(tls)
      return new Channel(wire).open(login)
    }).connected()
  },
  close: client => client.close(),
  setup: client => client.askAny(channel => channel.ensure(queue, queueOptions), setupMs),
  write: (client, record) => client.askOnce(publish(record), confirmMs),
  writeKept: (client, record) => client.askAndWait(publish(record)),
  isRefused: error => error instanceof Unroutable,
  read: async (client, prefix) => (await inTurn(client, () => true)).filter(({ name }) => name.startsWith(prefix)),
  remove: (client, prefix) => inTurn(client, ({ name }) => !name.startsWith(prefix)),
  // Even an empty quorum queue can keep an upgrade from stopping a node.
  async teardown(client) {
    if (isOwnQueue && (await inTurn(client, () => true)).length === 0)
      await client.askAny(channel => channel.delete(queue, queueOptions), setupMs)
  },
})

/** @type {(record: Stored) => (channel: Channel) => Promise<void>} */
function publish(record) {
  return channel => channel.publish(queue, Buffer.from(JSON.stringify(record)))
}

/** @type {(shell: import('./settings.mjs').Shell) => Promise<Settings>} */
async function readSettings(shell) {
  const /** @type {typeof shell} */ withLogin = command => shell(`eval "$RABBITMQ_LOGIN"; ${command}`)
  const [port, user, password, vhost, usersQueue] = await expanded(withLogin, [
    '${RABBITMQ_NODE_PORT:-$RABBITMQ_NODE_PORT_NUMBER}',
    '$user',
    '$password',
    '${RABBITMQ_DEFAULT_VHOST:-${RABBITMQ_VHOST:-/}}',
    '$RABBITMQ_QUEUE',
  ])
  isOwnQueue = usersQueue !== queue
  const files = { ca: '$RABBITMQ_SSL_CACERTFILE', cert: '$RABBITMQ_SSL_CERTFILE', key: '$RABBITMQ_SSL_KEYFILE' }
  const { tls, hasFiles } = await tlsFrom(shell, files, password)
  return { port: Number(port) || (hasFiles ? 5671 : 5672), login: { user, password, vhost }, ...(hasFiles && { tls }) }
}

/**
 * A reader hides the messages from every other, so they take turns.
 * @type {(client: Client<Channel>, keeps: (record: Stored) => boolean) => Promise<Stored[]>}
 */
function inTurn(client, keeps) {
  const read = lastRead.then(async () => {
    // Finds a node that answers. A read that moved on later would miss what the first node still holds.
    await client.askAny(channel => channel.readyIn(queue), confirmMs)
    return client.askOnce(channel => sift(channel, keeps), readMs)
  })
  lastRead = read.catch(() => undefined)
  return read
}

/**
 * Fetches all messages, and returns those that it has put back.
 * @type {(channel: Channel, keeps: (record: Stored) => boolean) => Promise<Stored[]>}
 */
async function sift(channel, keeps) {
  const kept = []
  for (let message = await channel.fetch(queue); message; message = await channel.fetch(queue)) {
    const /** @type {Stored} */ record = JSON.parse(message.body.toString())
    if (keeps(record)) kept.push({ record, message })
    else message.remove()
  }
  for (const { message } of kept) message.putBack()
  // The server does not confirm that, and the next reader must find them all.
  while ((await channel.readyIn(queue)) < kept.length);
  return kept.map(({ record }) => record)
}
