// The usual clients, except that their records belong to a lease, which they keep alive.
import { defineWorkload } from 'haywire'
import usual, { askAny, encoded } from '../../client.mjs'

const lease = { ID: 1, TTL: 10 }

export default defineWorkload({
  ...usual,
  async setup(members) {
    await keepAlive(members)
    setInterval(() => void keepAlive(members).catch(() => undefined), 1000).unref()
  },
  write: (members, { name, content }) =>
    askAny(members, 'kv/put', { key: encoded(name), value: encoded(content), lease: lease.ID }),
})

/**
 * Asks for a new lease if there is none.
 * @type {(members: string[]) => Promise<void>}
 */
async function keepAlive(members) {
  const { result } = await askAny(members, 'lease/keepalive', lease)
  if (result && !result.TTL) await askAny(members, 'lease/grant', lease)
}
