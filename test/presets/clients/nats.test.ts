// The NATS client, in a module's thread, against servers that hang or acknowledge everything.
import { once } from 'node:events'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ModuleThread } from '../../../harness/systems/generic/registers/module-thread.ts'
import type { WorkloadEndpoint } from '../../../harness/workload/module-definition.ts'

test('it tries the next server while it still waits for one that hangs', async () => {
  const events: string[] = []
  const endpoints = [
    await endpointThat(socket => socket.resume().on('end', () => events.push('gave up'))),
    await endpointThat(socket => {
      events.push('tried the next')
      socket.resume().write('INFO {}\r\nPONG\r\n{}\r\n')
    }),
  ]
  const module = { path: resolve('presets/clients/nats.mjs'), nodes: [], endpoints }
  const thread = new ModuleThread(module, { onThisHost: { folder: '.' } })
  onTestFinished(() => thread.close())

  expect(await thread.call({ f: 'write', argument: { name: 'record' } }, 4500)).toEqual({ phase: 'ok' })
  await expect.poll(() => events).toEqual(['tried the next', 'gave up'])
})

async function endpointThat(answers: (socket: Socket) => void): Promise<WorkloadEndpoint> {
  const server = createServer(answers).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return { name: 'server', scheme: 'tcp', address: '127.0.0.1', port: (server.address() as AddressInfo).port }
}
