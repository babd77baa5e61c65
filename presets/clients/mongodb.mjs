// The clients of a MongoDB replica set. As in an application, they share one pool, which outlasts every error.
import { defineWorkload } from 'haywire'
import { MongoClient, MongoServerError, MongoServerSelectionError } from 'mongodb'
import { expanded, readOnce, tlsFrom } from './settings.mjs'

/** @typedef {import('mongodb').Collection<{ name: string, content: string }>} Records */

const sharedClient = readOnce(newClient)

export default defineWorkload({
  connect: async ({ shell }) => recordsOf(await (await sharedClient(shell)).connect()),
  write: (records, { name, content }) => records.insertOne({ name, content }),
  read: (records, prefix) => records.find(startingWith(prefix), { projection: { _id: 0 } }).toArray(),
  // After a failed scenario, there may be no secondary to wait for.
  remove: (records, prefix) => records.deleteMany(startingWith(prefix), { writeConcern: { w: 1 } }),
  isRefused: error => error instanceof MongoServerSelectionError || isFromSecondary(error),
})

/** @type {(shell: import('./settings.mjs').Shell) => Promise<MongoClient>} */
async function newClient(shell) {
  const /** @type {typeof shell} */ withSettings = command =>
      shell(`eval "$MONGODB_FUNCTIONS"; read_settings; choose_replica_set; ${command}`)
  const words = ['$servers', '$user', '$password', '$MONGODB_OPTIONS']
  const [servers, username, password, options] = await expanded(withSettings, words)
  const { tls, hasFiles } = await tlsFrom(
    withSettings,
    { ca: '$ca', cert: '$certificate', key: '$certificate' },
    password,
  )
  return new MongoClient(`mongodb://${servers.split(/\s+/).join(',')}/admin?${options}`, {
    ...(password && { auth: { username, password } }),
    ...(hasFiles && { tls: true, ...tls }),
    // After a retry, a refusal would not prove that nothing was stored.
    retryWrites: false,
    serverSelectionTimeoutMS: 5000,
  })
}

/** @type {(client: MongoClient) => Records} */
function recordsOf(client) {
  return client.db('haywire').collection('records')
}

/** @type {(prefix: string) => { name: { $gte: string, $lt: string } }} */
function startingWith(prefix) {
  return { name: { $gte: prefix, $lt: `${prefix}\uFFFF` } }
}

/**
 * An error of the write concern has another name, and comes after the primary has stored the record.
 * @type {(error: unknown) => boolean}
 */
function isFromSecondary(error) {
  return (
    error instanceof MongoServerError && error.name === 'MongoServerError' && error.codeName === 'NotWritablePrimary'
  )
}
