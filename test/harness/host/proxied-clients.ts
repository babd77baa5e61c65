// Sends a request with each of Haywire's clients to the origin in its argument, and then posts to the webhook. It is a
// process of its own, because Node reads NODE_USE_ENV_PROXY only at its start.
import { writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { resolve } from 'node:path'
import { Webhook } from '../../../app/run/webhook.ts'
import { openAccess } from '../../../harness/access/index.ts'
import { askBmc } from '../../../harness/access/power/bmc-request.ts'
import { ownCommand } from '../../../harness/access/power/own-command.ts'
import { runHere } from '../../../harness/host/commands.ts'
import { suspendNodeProxy } from '../../../harness/host/proxies.ts'
import { responseAt } from '../../../harness/probes/http.ts'
import { ModuleThread } from '../../../harness/systems/generic/registers/module-thread.ts'
import type { Target } from '../../../harness/target/target.ts'

const { origin, hostname: host, port } = new URL(process.argv[2] ?? '')
const { signal } = new AbortController()
const limitMs = 60_000

await responseAt({ host, port: Number(port) }, { secure: false, path: '/probe', everyMs: 1000 }, limitMs)
await askBmc(new URL('/bmc', origin), { called: 'the BMC', signal })
await runHere(`curl -qs ${origin}/client-command`, { env: {}, folder: '.', limitMs, isClient: true })
await runHere(`env http_proxy=${process.env.http_proxy} curl -qs ${origin}/chosen`, {
  env: {},
  folder: '.',
  limitMs,
  isClient: true,
})

writeFileSync(
  'workload.mjs',
  `export default { connect() {}, read: () => [], remove() {}, async write() { await fetch('${origin}/workload') } }`,
)
const thread = new ModuleThread(
  { path: resolve('workload.mjs'), nodes: [], endpoints: [] },
  { onThisHost: { folder: '.' } },
)
await thread.call({ f: 'write', argument: { name: 'record' } }, limitMs)
await thread.close()

// The modules of two pages overlap.
const [first, second] = [suspendNodeProxy(), suspendNodeProxy()]
first[Symbol.dispose]()
await fetch(`${origin}/module-fetch`)
await new Promise(done => get(`${origin}/module-get`, response => done(response.resume())))
second[Symbol.dispose]()

openAccess({ name: 'lab', nodes: [], power: { off: `curl -qs ${origin}/power-command` } } as unknown as Target)
for (const url of [`${origin}/power-command`, 'http://cloud.invalid/api'])
  await ownCommand(`curl -qs ${url}`, { called: 'power', env: {}, folder: '.', signal })

await new Webhook(() => undefined).started({ target: { name: 'lab', nodes: [] } as unknown as Target }, [])
