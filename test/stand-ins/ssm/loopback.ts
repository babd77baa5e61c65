// Runs the two servers as plain processes on loopback addresses, which needs no privileges. They cannot lose power or
// be partitioned there: the kernel would still answer for them.
import { fork } from 'node:child_process'
import { randomInt, randomUUID, X509Certificate } from 'node:crypto'
import { on, once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Machine, Ports, Settings } from './settings.ts'

interface Options {
  broken: Settings['broken']
  /** aborts the start */
  signal: AbortSignal
}

/** Starts the servers, with their disks in `folder`. Once the VIP serves, returns the content of their target file. */
export async function startOnLoopback(
  folder: string,
  { broken, signal }: Options,
): Promise<AsyncDisposable & { target: object }> {
  // Linux answers for all of 127.0.0.0/8. A random subnet lets several simulators run at once.
  const subnet = `127.${randomInt(1, 255)}.${randomInt(256)}`
  const primary = { name: 'primary-node', public: `${subnet}.5`, heartbeat: `${subnet}.105` }
  const secondary = { name: 'secondary-node', public: `${subnet}.10`, heartbeat: `${subnet}.110` }
  const vip = `${subnet}.12`
  const ports = await freePorts(vip)
  const password = randomUUID()
  const client = { id: randomUUID(), secret: randomUUID() }
  const common = { vip, loopback: ports, password, client, ciscoPassword: randomUUID(), token: randomUUID(), broken }

  await using starting = new AsyncDisposableStack()
  const servers = [
    starting.use(boot(folder, { ...common, me: primary, peer: secondary }, signal)),
    starting.use(boot(folder, { ...common, me: secondary, peer: primary }, signal)),
  ]
  const certificate = await Promise.race(servers.map(({ serves }) => serves))

  const stored = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content, { mode: 0o600 })
    return `file:${join(folder, name)}`
  }
  const login = { password: stored('password', password) }
  const node = ({ name, ...addresses }: Machine): object => {
    const hostKey = readFileSync(join(folder, name, 'etc/ssm/host_key.pub'), 'utf8').trim()
    const ssh = { host: addresses.public, port: ports.ssh, user: 'admin', hostKey, ...login }
    return { name, addresses, ssh, console: { entry: 'onprem-console' } }
  }
  const target = {
    system: 'ssm',
    simulator: true,
    nodes: [primary, secondary].map(node),
    vip,
    gui: {
      url: `https://${vip}:${ports.web}/admin/#/mainview`,
      username: 'admin',
      ...login,
      ca: stored('ssm.pem', certificate),
    },
    api: { account: 'Northwind Lab', client: { id: stored('id', client.id), secret: stored('secret', client.secret) } },
    workload: { prefix: 'hw', perSecond: 2, cleanUp: 'keep' },
    // The servers share this host's CPUs with Haywire.
    limits: { outage: '90s', cpuWait: '150ms' },
  }
  return Object.assign(starting.move(), { target })
}

/** The usual ports are privileged, or may be taken on all addresses, for example by the host's own PostgreSQL. */
async function freePorts(address: string): Promise<Ports> {
  await using held = new AsyncDisposableStack()
  const free = async (): Promise<number> => {
    const server = createServer().listen(0, address)
    await once(server, 'listening')
    return (held.use(server).address() as AddressInfo).port
  }
  return { ssh: await free(), web: await free(), database: await free(), cluster: await free() }
}

/** `serves` resolves with the certificate when this server first becomes active, and rejects if it exits before. */
function boot(folder: string, settings: Settings, signal: AbortSignal): AsyncDisposable & { serves: Promise<string> } {
  const disk = join(folder, settings.me.name)
  for (const path of ['etc/ssm', 'var/lib/ssm', 'var/log']) mkdirSync(join(disk, path), { recursive: true })
  writeFileSync(join(disk, 'etc/ssm/settings.json'), JSON.stringify(settings))
  writeFileSync(join(disk, 'var/lib/ssm/ha'), '') // the cluster is deployed
  const server = fork(join(import.meta.dirname, 'server.ts'), {
    env: { ...process.env, SSM_DISK: disk },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  const exited = once(server, 'exit')
  const serves = async (): Promise<string> => {
    for await (const [pem] of on(server, 'message', { signal, close: ['exit'] }))
      return new X509Certificate(pem as string).toString()
    throw new Error(`${settings.me.name} exited while it was starting`)
  }
  return {
    serves: serves(),
    async [Symbol.asyncDispose]() {
      server.kill('SIGKILL')
      await exited
    },
  }
}
