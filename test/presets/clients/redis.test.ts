// The Redis preset's running client gives the answers of a new one, on a real server and Sentinel.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { CommandWriter } from '../../../harness/systems/generic/records.ts'
import { RepeatedClient } from '../../../harness/systems/generic/repeated-client.ts'
import { contentOf } from '../../../harness/workload/content.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { presetCalled } from '../commands.ts'

const { clientCommands, endpoints } = presetCalled('redis')

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await new Promise(closed => server.close(closed))
  return port
}

/** Only the master has a password. */
async function started() {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-redis-'))
  const [port, sentinelPort] = [await freePort(), await freePort()]
  const start = (argv0: string, settings: string): ChildProcess => {
    writeFileSync(join(folder, argv0), `bind 127.0.0.1\n${settings}\n`)
    // This is the server's own program, in a package that starts no service.
    return spawn('redis-check-rdb', [argv0], { argv0, cwd: folder, stdio: 'ignore' })
  }
  const server = start('redis-server', `port ${port}\nrequirepass sesame`)
  const monitor = `sentinel monitor ours 127.0.0.1 ${port} 1\nsentinel auth-pass ours sesame`
  const sentinel = start('redis-sentinel', `port ${sentinelPort}\n${monitor}`)
  const env = {
    ...clientCommands.env,
    REDIS_PASSWORD: 'sesame',
    REDIS_PORT_NUMBER: `${port}`,
    REDIS_SENTINEL_PORT_NUMBER: `${sentinelPort}`,
  }
  const { write, refused } = clientCommands
  const client = {
    nodes: [{ name: 'a', addresses: { public: '127.0.0.1' } }],
    onThisHost: { folder, env, write, refused },
  }
  const writer = new CommandWriter(client)
  const endpoint = new RepeatedClient(client, endpoints.master?.command ?? '')
  onTestFinished(async () => {
    await Promise.all([writer.close(), endpoint.close()])
    for (const child of [server, sentinel]) child.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  })
  const probe = async (): Promise<string> => (await endpoint.run({ env: {}, limitMs: 20_000 })).printed
  await expect.poll(probe).toBe('served')
  const redis = (...words: string[]): string =>
    execFileSync('redis-cli', ['-p', `${port}`, ...words], {
      env: { ...process.env, REDISCLI_AUTH: 'sesame' },
      encoding: 'utf8',
    }).trim()
  for (const name of ['a', 'b', 'c']) {
    expect(await writer.create(name)).toEqual({ phase: 'ok' })
    expect(await probe()).toBe('served')
  }
  return { writer, probe, redis, server, sentinel }
}

describe.skipIf(missingPrograms(['redis-check-rdb']))('the running client', () => {
  test('stores every content unchanged, each on a new connection', async () => {
    const { writer, redis } = await started()
    const logins = (): number => Number(/total_connections_received:(\d+)/.exec(redis('info', 'stats'))?.[1])
    const contents = [1, 2, 5, 11, 16].map(number => contentOf(number, { longest: 2000 }))
    const before = logins()
    for (const [index, content] of contents.entries())
      expect(await writer.create(`hw-${index}`, content)).toEqual({ phase: 'ok' })
    expect(logins() - before).toBeGreaterThan(contents.length)
    expect(contents.map((_, index) => redis('get', `hw-${index}`))).toEqual(contents)
  })

  test.for([
    { change: 'replicaof 127.0.0.1 1', write: { phase: 'fail', error: 'READONLY' } },
    { change: 'config set min-replicas-to-write 1', write: { phase: 'fail', error: 'NOREPLICAS' } },
    { change: 'config set requirepass other', write: { phase: 'info', error: expect.stringContaining('NOAUTH') } },
  ])('fails after $change', async ({ change, write }) => {
    const { writer, probe, redis } = await started()
    expect(redis(...change.split(' '))).toBe('OK')
    expect(await writer.create('hw-1')).toEqual(write)
    expect(await probe()).not.toContain('served')
  })

  test.for([
    { stopped: 'server', phase: 'info' },
    { stopped: 'sentinel', phase: 'fail' },
  ] as const)('fails without its $stopped', async ({ stopped, phase }) => {
    const { writer, probe, [stopped]: child } = await started()
    child.kill('SIGKILL')
    await once(child, 'exit')
    expect(await writer.create('hw-1')).toMatchObject({ phase, error: expect.not.stringMatching(/^timeout/) })
    expect(await probe()).not.toContain('served')
  })
})
