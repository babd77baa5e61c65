// The usual clients, except that their records belong to a lease, which they keep alive.
import { setTimeout } from 'node:timers/promises'
import { defineWorkload } from 'haywire'
import usual from '../../../../presets/clients/etcd.mjs'

const lease = { id: 1, seconds: 10 }

/** The lease has its own client, because Haywire closes the others after an error. */
let /** @type {Awaited<ReturnType<typeof usual.connect>>} */ keeper

export default defineWorkload({
  ...usual,
  async connect(options) {
    keeper ??= await usual.connect(options)
    return usual.connect(options)
  },
  async setup() {
    await keeper.askAny(renew)
    void keepAlive()
  },
  write: (client, { name, content }) => client.askAny(ask => ask('KV/Put', { 1: name, 2: content, 3: lease.id })),
})

/** @type {() => Promise<never>} */
async function keepAlive() {
  for (;;) await Promise.allSettled([keeper.askAny(renew), setTimeout(1000)])
}

/**
 * Asks for a new lease if there is none.
 * @type {(ask: import('../../../../presets/clients/etcd.mjs').Ask) => Promise<void>}
 */
async function renew(ask) {
  const { 3: secondsLeft } = await ask('Lease/LeaseKeepAlive', { 1: lease.id })
  if (!secondsLeft) await ask('Lease/LeaseGrant', { 1: lease.seconds, 2: lease.id })
}
