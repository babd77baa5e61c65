// The clients of a ZStack pair. They create empty zones at the VIP, with the client of the system `zstack`.
import { existsSync } from 'node:fs'
import { defineWorkload } from 'haywire'
import { expanded, readOnce } from './settings.mjs'

// An installed package has the compiled file instead.
const source = new URL('../../harness/systems/zstack/workload/zones.ts', import.meta.url)
/** @type {typeof import('../../harness/systems/zstack/workload/zones.ts')} */
const { ZstackZones } = await import(existsSync(source) ? source.href : source.href.replace(/ts$/, 'js'))

/** @typedef {import('../../harness/systems/zstack/access/api.ts').ApiLogin} ApiLogin */

const platformIn = readOnce(readPlatform)
/** Haywire closes the connection of a call that takes too long. */
const never = new AbortController().signal

class Refusal extends Error {}

export default defineWorkload({
  async connect({ shell, signal }) {
    const zones = new ZstackZones(await platformIn(shell))
    await zones.logIn(signal)
    return zones
  },
  close: zones => zones.close(),
  async write(zones, { name, content }) {
    // ZStack's tables have no characters beyond U+FFFF.
    const answer = await zones.create(name, content.replaceAll(/[%\u{10000}-\u{10FFFF}]/gu, encodeURIComponent))
    if (answer.phase !== 'ok') throw new (answer.phase === 'fail' ? Refusal : Error)(answer.error)
  },
  isRefused: error => error instanceof Refusal,
  async read(zones, prefix) {
    const records = await zones.records(prefix, never)
    return records.map(({ name, content }) => ({ name, content: decodeURIComponent(content) }))
  },
  async remove(zones, prefix) {
    const { left, why = 'they are still listed' } = await zones.remove(prefix, never)
    if (left > 0) throw new Error(`${left} zones were not deleted: ${why}`)
  },
  // Even if all of it is escaped, it fits a zone's description.
  maxContentLength: 300,
})

/** @type {(shell: import('./settings.mjs').Shell) => Promise<ApiLogin>} */
async function readPlatform(shell) {
  const [address, username, password] = await expanded(shell, [
    '${VIP%/*}',
    '${ZSTACK_USER:-admin}',
    '$ZSTACK_PASSWORD',
  ])
  // Wrong passwords lock the account, so none is guessed.
  if (!password) throw new Error("set ZSTACK_PASSWORD in `clientCommands.env` to the administrator's password")
  // The client takes only a reference to a secret. This thread has its own copy of the environment.
  process.env.ZSTACK_PASSWORD = password
  return { managementVm: { api: `http://${address}:8080`, username, password: 'env:ZSTACK_PASSWORD' } }
}
