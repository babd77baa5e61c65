// Tests the twin's BMC with Haywire's own driver, against a fake container engine.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openPower, powerSchema } from '../../harness/access/power/index.ts'
import { untilEnd } from '../until-end.ts'

const bmc = join(import.meta.dirname, '../../containers/bmc/program')
const program = `import sys
sys.path.insert(0, sys.argv[1])
import machine, redfish
from http.server import ThreadingHTTPServer
machine.ENGINE = sys.argv[2]
server = ThreadingHTTPServer(("127.0.0.1", 0), redfish.handler(machine.Machine("lab-node"), "node", "admin:secret"))
print(server.server_port, flush=True)
server.serve_forever()`

/** The engine's only container is running. Returns the commands that the engine received. */
async function startEngine(socket: string, frozen: boolean): Promise<string[]> {
  const orders: string[] = []
  let running = true
  const engine = createServer((request, response) => {
    const [, what = ''] = /^\/(?:containers\/lab-node|exec\/silence)\/(.*)$/.exec(request.url ?? '') ?? []
    if (request.method === 'POST') orders.push(what)
    if (what.startsWith('kill')) running = false
    if (request.url === '/containers/lab-node/start') running = true
    response.end(JSON.stringify({ Id: 'silence', State: { Running: running, Paused: frozen } }))
  }).listen(socket)
  onTestFinished(() => void engine.close())
  await once(engine, 'listening')
  return orders
}

test.each([
  { how: 'a node goes silent before it is off', frozen: false, silencing: ['exec', 'start'] },
  { how: 'a frozen node, which runs no command, loses power too', frozen: true, silencing: [] },
])('$how, and the BMC reports the real power state', async ({ frozen, silencing }) => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-bmc-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const orders = await startEngine(join(folder, 'engine'), frozen)
  const server = spawn('python3', ['-B', '-c', program, bmc, join(folder, 'engine')], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  onTestFinished(() => void server.kill('SIGKILL'))
  const [port] = (await once(server.stdout, 'data')) as [Buffer]

  vi.stubEnv('BMC_PASSWORD', 'secret')
  onTestFinished(() => void vi.unstubAllEnvs())
  const bmcs = { node: { url: `http://127.0.0.1:${String(port).trim()}` } }
  const power = openPower(
    powerSchema.parse({ driver: 'redfish', username: 'admin', password: 'env:BMC_PASSWORD', bmcs }),
    'node',
  )
  expect(await power.status(untilEnd())).toBe('on')
  await power.off(untilEnd())
  expect(await power.status(untilEnd())).toBe('off')
  await power.on(untilEnd())
  expect(await power.status(untilEnd())).toBe('on')
  expect(orders).toEqual([...silencing, 'kill?signal=SIGKILL', 'wait', 'start'])

  vi.stubEnv('BMC_PASSWORD', 'wrong')
  await expect(power.off(untilEnd())).rejects.toThrow('refuses the login of admin')
})
