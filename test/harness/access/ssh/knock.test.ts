// The host of a port forwarding answers even if its node is off, so there only a greeting counts.
import { once } from 'node:events'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { knockAt } from '../../../../harness/access/ssh/knock.ts'
import type { SshNode } from '../../../../harness/target/target.ts'
import { limitThatPasses, until, untilEnd } from '../../../until-end.ts'

const [own, forwarded] = ['127.0.0.1', '192.0.2.11']

/** Knocks at a port on loopback, for a node that has this address. Without `serve`, the port is closed. */
async function knock(address: string, serve?: (socket: Socket) => void): Promise<string> {
  const server = createServer(socket => serve?.(socket.on('error', () => undefined))).listen(0, own)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  if (serve) onTestFinished(() => void server.close())
  else await server[Symbol.asyncDispose]()
  const ssh = { host: own, port, user: 'root' }
  const node: SshNode = { name: 'node', addresses: { public: address }, ssh, console: { prompt: '' } }
  return knockAt(node, undefined, { withinMs: 20_000, signal: untilEnd() })
}

test.each<[string, string, ((socket: Socket) => void) | undefined, string]>([
  ['an open port of the node', own, () => undefined, 'accepts'],
  ['a closed port of the node', own, undefined, 'refuses'],
  ['a forwarding that greets', forwarded, socket => socket.end('SSH-2.0-OpenSSH\r\n'), 'accepts'],
  ['a forwarding that hangs up', forwarded, socket => socket.destroy(), 'silent'],
  ['a forwarding that is closed', forwarded, undefined, 'silent'],
])('%s', async (_what, address, serve, expected) => {
  expect(await knock(address, serve)).toBe(expected)
})

test('a forwarding that accepts and says nothing', async () => {
  const limit = limitThatPasses(23_000)
  let answer: string | undefined
  const knocked = knock(forwarded, () => undefined).then(found => (answer = found))
  await until(() => {
    limit.now()
    return answer !== undefined
  })
  expect(await knocked).toBe('silent')
})
