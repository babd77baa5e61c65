// While a check is replayed, even code that knows no tape reaches nothing and starts nothing.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { lookup } from 'node:dns/promises'
import { connect, createServer } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { goOffline } from '../../../../app/targets/saved-check/offline.ts'
import { portOf } from '../../../harness/probes/listening.ts'

const host = '127.0.0.1'

test.for<[string, (port: number) => unknown]>([
  ['connection', port => connect(port, host)],
  ['connection', port => connectTls(port, host)],
  ['datagram', port => createSocket('udp4').send('', port, host)],
  ['name lookup', () => lookup('localhost')],
  ['program', () => spawn('true')],
  ['program', () => spawnSync('true')],
  ['program', () => execFileSync('true')],
  ['module', () => new Worker('', { eval: true })],
])('it refuses a %s: %s', async ([what, attempt]) => {
  const port = await portOf(createServer())
  using _offline = goOffline(refused => new Error(`no ${refused}`))
  expect(() => attempt(port)).toThrow(`no ${what}`)
})

test('afterwards, all is as before', () => {
  goOffline(what => new Error(what))[Symbol.dispose]()
  expect(spawnSync('true').status).toBe(0)
})
