// The clients of etcd. They use its JSON gateway: https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/
import { defineWorkload } from 'haywire'

/** @typedef {string[]} Members The addresses of the members, beginning with the one in use. */
/** @typedef {{ kvs?: { key: string, value?: string }[], result?: { TTL?: string } }} Answer */

const timeoutMs = 2000

export default defineWorkload({
  connect: ({ nodes }) => nodes.map(({ address }) => address),
  connectToNode: ({ node }) => [node.address],
  // A record has only one content, so it does no harm if two members store it.
  write: (members, { name, content }) => askAny(members, 'kv/put', { key: encoded(name), value: encoded(content) }),
  async read(members, prefix) {
    const { kvs = [] } = await askAny(members, 'kv/range', rangeOf(prefix))
    return kvs.map(({ key, value = '' }) => ({ name: decoded(key), content: decoded(value) }))
  },
  remove: (members, prefix) => askAny(members, 'kv/deleterange', rangeOf(prefix)),
  set: (members, { name, value }) => ask(members, 'kv/put', { key: encoded(name), value: encoded(value) }),
  get: (members, name) => valueOf(members, name, { serializable: false }),
})

/** @type {(members: Members, name: string, options: { serializable: boolean }) => Promise<string>} */
export async function valueOf(members, name, options) {
  const { kvs = [] } = await ask(members, 'kv/range', { key: encoded(name), ...options })
  return decoded(kvs[0]?.value ?? '')
}

/**
 * Moves on to the next member after an error, as etcd's own client does.
 * @type {typeof ask}
 */
export async function askAny(members, method, request) {
  for (let left = members.length - 1; left > 0; left -= 1) {
    try {
      return await ask(members, method, request)
    } catch {
      members.push(...members.splice(0, 1))
    }
  }
  return ask(members, method, request)
}

/** @type {(members: Members, method: string, request: object) => Promise<Answer>} */
async function ask([member], method, request) {
  const response = await fetch(`http://${member}:2379/v3/${method}`, {
    method: 'POST',
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(timeoutMs),
  })
  if (!response.ok) throw new Error(`status ${response.status}: ${await response.text()}`)
  return response.json()
}

/** @type {(prefix: string) => object} */
function rangeOf(prefix) {
  return { key: encoded(prefix), range_end: encoded(`${prefix}\u{10FFFF}`) }
}

/** @type {(text: string) => string} */
export function encoded(text) {
  return Buffer.from(text).toString('base64')
}

/** @type {(base64: string) => string} */
function decoded(base64) {
  return Buffer.from(base64, 'base64').toString()
}
