// Writes records through etcd's JSON gateway, and moves on to the next member after an error.
import { defineWorkload } from 'haywire'

const base64 = (plain = '') => Buffer.from(plain).toString('base64')
const text = (encoded = '') => Buffer.from(encoded, 'base64').toString()
const range = (prefix = '') => ({ key: base64(prefix), range_end: base64(`${prefix}~`) })

export default defineWorkload({
  connect: ({ nodes }) => nodes.map(({ address }) => address),
  write: (members, { name, content }) => ask(members, 'put', { key: base64(name), value: base64(content) }),
  async read(members, prefix) {
    const { kvs = [] } = await ask(members, 'range', range(prefix))
    return kvs.map(({ key, value }) => ({ name: text(key), content: text(value) }))
  },
  remove: (members, prefix) => ask(members, 'deleterange', range(prefix)),
})

/** @type {(members: string[], method: string, request: object) => Promise<{ kvs?: Record<string, string>[] }>} */
async function ask(members, method, request) {
  for (const _ of members) {
    const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(2000) }
    const response = await fetch(`http://${members[0]}:2379/v3/kv/${method}`, options).catch(() => undefined)
    if (response?.ok) return response.json()
    members.push(...members.splice(0, 1))
  }
  throw new Error('no member answered')
}
