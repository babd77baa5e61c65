import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { findEngine, openEngine } from '../../../harness/engine/open.ts'
import { freeSubnets, hostOf, hostSubnets } from '../../../harness/engine/subnets.ts'
import { docker, mockEngine, podman, type Answer } from './mock-engine.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  vi.stubEnv('XDG_STATE_HOME', folder)
})

afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

/** An engine that says that of itself, at a socket named by DOCKER_HOST. */
async function engineThatSays(info: Record<string, unknown>): Promise<string> {
  const socket = await mockEngine(() => ({ json: info }))
  vi.stubEnv('DOCKER_HOST', `unix://${socket}`)
  return socket
}

test.each([
  ['Docker', docker],
  ['Podman', podman],
])('%s on this host is accepted', async (_, info) => {
  const socket = await engineThatSays(info)
  expect((await findEngine())?.socket).toBe(socket)
})

const inContainer = 'Run Haywire in a container on that engine: npx haywire container run …'

test('an engine in a virtual machine is refused, with the command that works there', async () => {
  await engineThatSays({ ...docker, KernelVersion: '6.10.14-linuxkit' })
  await expect(findEngine()).rejects.toThrow(`it is a remote or virtual machine. ${inContainer}`)
})

test('an engine that listens but fails is not taken for an absent one', async () => {
  const socket = await mockEngine(() => ({ status: 503, json: { message: 'starting' } }))
  vi.stubEnv('DOCKER_HOST', `unix://${socket}`)
  await expect(findEngine()).rejects.toThrow(`the container engine at ${socket} is running, but failed`)
})

/** An engine that claims to start containers, which do not exist on this host. */
async function engineThatStarts(start: Answer, address: (asked: string) => string): Promise<void> {
  // Labs on this host take and release subnets in 10.0.0.0/8 at any time, so the trial is kept out of it.
  const Subnet = '10.0.0.0/8'
  const [free = ''] = freeSubnets(1, [Subnet, ...hostSubnets()])
  const socket = await mockEngine(({ path }) => {
    if (path === '/info') return { json: docker }
    if (path.endsWith('/start')) return start
    if (path === '/networks') return { json: [{ IPAM: { Config: [{ Subnet }] } }] }
    const name = /^\/containers\/(.+)\/json$/.exec(path)?.[1]
    const Networks = { [`${name}-2`]: { IPAddress: address(hostOf(free, 11)) } }
    return { json: name ? { State: { Running: true }, NetworkSettings: { Networks } } : [] }
  })
  vi.stubEnv('DOCKER_HOST', `unix://${socket}`)
}

test.each([
  [
    /a trial container did not start: .*cgroups are read-only/,
    { status: 500, json: { message: 'cgroups are read-only' } },
    String,
  ],
  ['it ignores the fixed address of a container on a second network', { status: 204 }, () => '192.0.2.1'],
  [`this process cannot reach the addresses of its containers. ${inContainer}`, { status: 204 }, String],
])('an engine that reports no problem is refused after the trial: %s', async (reason, start, address) => {
  await engineThatStarts(start, address)
  await expect(openEngine(() => undefined)).rejects.toThrow(reason)
})

test('Haywire’s own engine may be chosen while it is stopped, and starts on demand', async () => {
  vi.stubEnv('DOCKER_HOST', `unix://${folder}/haywire/engine/docker.sock`)
  expect(await findEngine()).toBeUndefined()
})

test.each(['tcp://127.0.0.1:1', 'ssh://root@elsewhere'])('%s is refused without being asked', async host => {
  vi.stubEnv('DOCKER_HOST', host)
  await expect(findEngine()).rejects.toThrow(
    `the container engine at ${host} (DOCKER_HOST) cannot run a twin: it has no socket on this host. ${inContainer}`,
  )
})

test('a socket that was named and does not answer is not replaced by another', async () => {
  vi.stubEnv('DOCKER_HOST', `unix://${folder}/nobody.sock`)
  await expect(findEngine()).rejects.toThrow(
    `DOCKER_HOST names unix://${folder}/nobody.sock, but no container engine answers there: start it, or remove that setting so that Haywire finds another`,
  )
})
