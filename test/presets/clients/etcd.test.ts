// The etcd client, in a module's thread, against a server that records its calls.
import { once } from 'node:events'
import { createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { ModuleThread } from '../../../harness/systems/generic/registers/module-thread.ts'

test('it logs in through the shared endpoint, and never repeats a failed `set`', async () => {
  const calls: string[] = []
  const server = createServer((request, response) => {
    void buffer(request).then(body => {
      calls.push(`${request.url} ${String(request.headers.token)} ${body.toString().match(/\w+/g)?.join(' ')}`)
      response.addTrailers({ 'grpc-status': body.includes('register') ? 14 : 0, 'grpc-message': 'no leader' })
      response.end('\0\0\0\0\x03\x12\x01T')
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const proxy = { name: 'proxy', scheme: 'tcp', address: '127.0.0.1', port: (server.address() as AddressInfo).port }
  const thread = new ModuleThread(
    { path: resolve('presets/clients/etcd.mjs'), nodes: [], endpoints: [proxy, proxy] },
    { onThisHost: { folder: '.', env: { ETCD_FUNCTIONS: 'login=root:sesame' } } },
  )
  onTestFinished(() => thread.close().then(() => void server.close()))

  expect(await thread.call({ f: 'write', argument: { name: 'record', content: 'a' } }, 10_000)).toEqual({ phase: 'ok' })
  expect(await thread.call({ f: 'set', argument: { name: 'register', value: 'b' } }, 10_000)).toEqual({
    phase: 'info',
    error: 'no leader',
  })
  expect(calls).toEqual([
    '/etcdserverpb.Auth/Authenticate undefined root sesame',
    '/etcdserverpb.KV/Put T record a',
    '/etcdserverpb.KV/Put T register b',
  ])
})
