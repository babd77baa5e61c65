// A container's network must return before the thaw, because the node may send a gratuitous ARP immediately.
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { containerPower } from '../../../../harness/access/container/power.ts'
import { untilEnd } from '../../../until-end.ts'

/** Thaws a container and its sidecar, and returns what happened, in order. */
async function thawed({ hasSession }) {
  const done = []
  const frozen = new Set(['node', 'sidecar'])
  const engine = createServer(({ url }, response) => {
    const container = url.startsWith('/containers/db/') ? 'node' : 'sidecar'
    if (url.includes('/unpause') && frozen.delete(container)) done.push(`${container} thawed`)
    response.writeHead(200).end(JSON.stringify({ State: { Running: true, Paused: frozen.has(container) } }))
  })
  const socket = join(tmpdir(), `haywire-${randomUUID()}.sock`)
  await once(engine.listen(socket), 'listening')
  onTestFinished(() => engine.close())
  async function run(command) {
    if (frozen.has('sidecar') || (frozen.has('node') && !hasSession)) throw new Error('no shell can be opened')
    if (command.includes('nft delete table')) done.push('network back')
    return { code: 0, stdout: '', stderr: '' }
  }
  await containerPower({ socket, id: 'db', attachment: 'test', networks: [] }, { run }).freezer.thaw(untilEnd())
  // The network may be restored twice. Only the first time matters.
  return [...new Set(done)]
}

test('the network returns before the thaw', async () => {
  expect(await thawed({ hasSession: true })).toEqual(['sidecar thawed', 'network back', 'node thawed'])
})

test('without an open session, the network returns after the thaw', async () => {
  expect(await thawed({ hasSession: false })).toEqual(['sidecar thawed', 'node thawed', 'network back'])
})
