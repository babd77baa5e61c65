// A workload module reaches a member by its name with each of Node's clients.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ModuleWriter } from '../../../../harness/systems/generic/registers/module-writer.ts'
import { localRelay, serve } from './local-relay.ts'

test('fetch, net and TLS work, with their usual errors, and a broken relay makes a write indeterminate', async () => {
  const { target, folder, latest } = localRelay()
  const certify = 'req -x509 -newkey ed25519 -nodes -subj /CN=db-0 -keyout key -out cert'
  execFileSync('openssl', certify.split(' '), { cwd: folder, stdio: 'ignore' })
  const [key, cert] = ['key', 'cert'].map(name => readFileSync(join(folder, name), 'utf8'))
  const asked: unknown[] = []
  const answer: RequestListener = ({ url }, response) =>
    url === '/kill' ? process.kill(latest().pid, 'SIGKILL') : response.end(`${asked.push(url)}`)
  const [plain, secure] = await Promise.all([serve(answer), serve(createServer({ key, cert }, answer))])
  writeFileSync(
    join(folder, 'client.mjs'),
    `import net from 'node:net'
    import tls from 'node:tls'
    const ask = (socket, path) => socket.end('GET ' + path + ' HTTP/1.0\\r\\n\\r\\n').toArray()
    const ways = {
      fetch: host => fetch('http://' + host + ':${plain}/fetch'),
      net: host => ask(new net.Socket().connect(${plain}, host), '/net'),
      tls: host => ask(tls.connect({ host, port: ${secure}, ca: ${JSON.stringify(cert)} }), '/tls'),
      refused: host => ask(net.connect({ host, port: 1 })),
      kill: host => fetch('http://' + host + ':${plain}/kill'),
    }
    export default {
      connect: ({ nodes }) => nodes[0].address,
      write: (host, { name }) => ways[name](host),
      read() {}, remove() {}, isRefused: () => true,
    }`,
  )
  const writer = new ModuleWriter(target, join(folder, 'client.mjs'))
  onTestFinished(() => writer.close())
  for (const way of ['fetch', 'net', 'tls']) expect(await writer.create(way)).toMatchObject({ phase: 'ok' })
  expect(asked).toEqual(['/fetch', '/net', '/tls'])
  expect(await writer.create('refused')).toEqual({ phase: 'fail', error: 'connect ECONNREFUSED db-0:1' })
  expect(await writer.create('kill')).toMatchObject({ phase: 'info', relayFailed: true })
})
