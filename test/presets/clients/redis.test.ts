// The Redis presets' running clients give the answers of new ones, on a real server and Sentinel.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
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

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await new Promise(closed => server.close(closed))
  return port
}

/** Only the server has a password. In cluster mode, it has all slots, and is listed twice. */
async function started(preset: 'redis' | 'redis-cluster') {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-redis-'))
  const [port, otherPort] = [await freePort(), await freePort()]
  const start = (argv0: string, settings: string): ChildProcess => {
    writeFileSync(join(folder, argv0), `bind 127.0.0.1\n${settings}\n`)
    // This is the server's own program, in a package that starts no service.
    const child = spawn('redis-check-rdb', [argv0], { argv0, cwd: folder, stdio: 'ignore' })
    onTestFinished(() => void child.kill('SIGKILL'))
    return child
  }
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const redis = (...words: string[]): string =>
    spawnSync('redis-cli', ['-p', `${port}`, ...words], {
      env: { ...process.env, REDISCLI_AUTH: 'sesame' },
      encoding: 'utf8',
    }).stdout.trim()
  const isCluster = preset === 'redis-cluster'
  const mode = isCluster ? `cluster-enabled yes\ncluster-port ${otherPort}` : ''
  const server = start('redis-server', `port ${port}\nrequirepass sesame\n${mode}`)
  const monitor = `sentinel monitor ours 127.0.0.1 ${port} 1\nsentinel auth-pass ours sesame`
  const sentinel = isCluster ? undefined : start('redis-sentinel', `port ${otherPort}\n${monitor}`)
  if (isCluster) await expect.poll(() => redis('cluster', 'addslotsrange', '0', '16383')).toBe('OK')

  const { clientCommands, endpoints } = presetCalled(preset)
  const ports = { REDIS_PORT_NUMBER: `${port}`, REDIS_SENTINEL_PORT_NUMBER: `${otherPort}` }
  const { write, refused } = clientCommands
  const client = {
    nodes: ['a', 'b'].map(name => ({ name, addresses: { public: '127.0.0.1' } })),
    onThisHost: { folder, env: { ...clientCommands.env, ...ports, REDIS_PASSWORD: 'sesame' }, write, refused },
  }
  const writer = new CommandWriter(client)
  const endpoint = new RepeatedClient(client, (endpoints.slots ?? endpoints.master)?.command ?? '')
  onTestFinished(async () => void (await Promise.all([writer.close(), endpoint.close()])))
  const request = { env: { HAYWIRE_ADDRESS: '127.0.0.1' }, limitMs: 20_000 }
  const probe = async (): Promise<string> => {
    const { printed, cutShort } = await endpoint.run(request)
    expect(cutShort).toBeUndefined()
    return printed
  }
  await expect.poll(probe).toBe('served')
  for (const name of ['a', 'b', 'c']) {
    expect(await writer.create(name)).toEqual({ phase: 'ok' })
    expect(await probe()).toBe('served')
  }
  return { writer, probe, redis, server, sentinel }
}

describe.skipIf(missingPrograms(['redis-check-rdb']))('the running client', () => {
  test.for(['redis', 'redis-cluster'] as const)(
    'of %s stores every content, each on a new connection',
    async preset => {
      const { writer, redis } = await started(preset)
      const logins = (): number => Number(/total_connections_received:(\d+)/.exec(redis('info', 'stats'))?.[1])
      const contents = [1, 2, 5, 11, 16].map(number => contentOf(number, { longest: 2000 }))
      const before = logins()
      for (const [index, content] of contents.entries())
        expect(await writer.create(`hw-${index}`, content)).toEqual({ phase: 'ok' })
      expect(logins() - before).toBeGreaterThan(contents.length)
      expect(contents.map((_, index) => redis('get', redis('keys', `hw-${index}*`)))).toEqual(contents)
    },
  )

  test.for([
    { preset: 'redis-cluster', change: 'cluster delslots 5', write: { phase: 'fail', error: 'CLUSTERDOWN' } },
    {
      preset: 'redis-cluster',
      change: 'config set min-replicas-to-write 1',
      write: { phase: 'fail', error: 'NOREPLICAS' },
    },
    { change: 'replicaof 127.0.0.1 1', write: { phase: 'fail', error: 'READONLY' } },
    { change: 'config set min-replicas-to-write 1', write: { phase: 'fail', error: 'NOREPLICAS' } },
    { change: 'config set requirepass other', write: { phase: 'info', error: expect.stringContaining('NOAUTH') } },
  ])('fails after $change', async ({ preset = 'redis', change, write }) => {
    const { writer, probe, redis } = await started(preset)
    expect(redis(...change.split(' '))).toBe('OK')
    expect(await writer.create('hw-1')).toEqual(write)
    expect(await probe()).not.toContain('served')
  })

  test.for([
    { preset: 'redis-cluster', stopped: 'server', phase: 'info' },
    { stopped: 'server', phase: 'info' },
    { stopped: 'sentinel', phase: 'fail' },
  ] as const)('fails without its $stopped', async ({ preset = 'redis', stopped, phase }) => {
    const { writer, probe, [stopped]: child } = await started(preset)
    child.kill('SIGKILL')
    await once(child, 'exit')
    expect(await writer.create('hw-1')).toMatchObject({ phase, error: expect.not.stringMatching(/^timeout/) })
    expect(await probe()).not.toContain('served')
  })
})
