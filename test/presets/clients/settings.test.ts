// Which servers the presets' clients accept.
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { createServer } from 'node:tls'
import { expect, test } from 'vitest'
import { selfSigned } from '../../../harness/access/http/self-signed.ts'
import { tlsFrom } from '../../../presets/clients/settings.mjs'
import { Wire } from '../../../presets/clients/wire.mjs'

const files: Record<string, string> = { own: selfSigned('db.example'), other: selfSigned('db.example') }

test.for([
  ['', 'sesame', 'DEPTH_ZERO_SELF_SIGNED_CERT'],
  ['other', 'sesame', 'DEPTH_ZERO_SELF_SIGNED_CERT'],
  ['own', 'sesame', 'connected'],
  ['', '', 'connected'],
] as const)('with the CA %j and the password %j: %s', async ([ca, password, outcome]) => {
  await using server = createServer({ key: files.own, cert: files.own }, socket => socket.end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const shell = async (command: string): Promise<string> => files[/"(\w*)"/.exec(command)?.[1] ?? ''] ?? ''
  const { tls } = await tlsFrom(shell, { ca, cert: '', key: '' }, password)
  const wire = new Wire({ address: '127.0.0.1', port: (server.address() as AddressInfo).port })
  const result = await wire.startTls(tls).then(
    () => 'connected',
    ({ code }) => code,
  )
  wire.socket.destroy()
  expect(result).toBe(outcome)
})
