import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { findEngine } from '../../harness/engine/open.ts'
import { docker, mockEngine, podman } from './mock-engine.ts'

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

test('Docker Desktop is refused with a clear word, and with what to do', async () => {
  const socket = await engineThatSays({ ...docker, OperatingSystem: 'Docker Desktop' })
  await expect(findEngine()).rejects.toThrow(
    `the container engine at unix://${socket} (DOCKER_HOST) cannot run a twin: it is Docker Desktop, whose containers run in a virtual machine where this host cannot reach them. Set DOCKER_HOST to the socket of an engine that runs Linux containers on this host as root; with unix://${folder}/haywire/engine/docker.sock, Haywire starts its own`,
  )
})

test('Haywire’s own engine may be chosen while it is stopped, and starts on demand', async () => {
  vi.stubEnv('DOCKER_HOST', `unix://${folder}/haywire/engine/docker.sock`)
  expect(await findEngine()).toBeUndefined()
})

test.each(['tcp://127.0.0.1:1', 'ssh://root@elsewhere'])('%s is refused without being asked', async host => {
  vi.stubEnv('DOCKER_HOST', host)
  await expect(findEngine()).rejects.toThrow(
    `DOCKER_HOST names ${host}, which is not a container engine on this host, so a twin's addresses would be unreachable. Set DOCKER_HOST to a local socket, such as unix:///var/run/docker.sock`,
  )
})

test('a socket that was named and does not answer is not replaced by another', async () => {
  vi.stubEnv('DOCKER_HOST', `unix://${folder}/nobody.sock`)
  await expect(findEngine()).rejects.toThrow(
    `DOCKER_HOST names unix://${folder}/nobody.sock, but no container engine answers there: start it, or remove that setting so that Haywire finds another`,
  )
})
