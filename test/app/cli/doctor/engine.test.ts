// What `haywire doctor` reports about the container engine, the base image, the browser and the disk.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { PrerequisiteStatus } from '../../../../app/cli/doctor/need.ts'
import { needs } from '../../../../app/cli/doctor/needs.ts'
import { docker, mockEngine, podman } from '../../../harness/engine/mock-engine.ts'

beforeEach(() => {
  vi.stubEnv('XDG_STATE_HOME', '/state')
  // Without mmdebstrap, whatever this host has.
  vi.stubEnv('PATH', '/nowhere')
})

afterEach(() => {
  vi.unstubAllEnvs()
})

/** Runs the check against an engine that reports this info and has no image. */
async function check(name: string, info: object): Promise<{ finding: PrerequisiteStatus | undefined; host: string }> {
  const socket = await mockEngine(({ path }) => {
    if (path === '/info') return { json: info }
    // Docker gives this answer if the registry is unreachable; Podman always does.
    const why = 'BuildahVersion' in info ? `Path ${path} is not supported` : 'manifest unknown'
    return { status: 404, json: { message: why } }
  })
  const host = `unix://${socket}`
  vi.stubEnv('DOCKER_HOST', host)
  return { finding: await needs.find(need => need.name === name)?.check(), host }
}

test.each([
  ['rootless', { ...podman, Rootless: true }, 'it is rootless: this host cannot reach the addresses of its containers'],
  [
    'with user namespaces',
    { ...docker, SecurityOptions: ['name=userns'] },
    "it remaps the users of its containers (userns-remap), but a twin's nodes need an unrestricted root",
  ],
])('an engine that is %s is told apart, with what to do', async (_, info, reason) => {
  const { finding, host } = await check('container engine', info)
  expect(finding).toEqual({
    state: 'missing',
    what: `the container engine at ${host} (DOCKER_HOST) cannot run a twin: ${reason}. Set DOCKER_HOST to the socket of an engine that runs Linux containers on this host as root; with unix:///state/haywire/engine/docker.sock, Haywire starts its own`,
    fix: { advice: 'see the message above' },
  })
})

test('a browser that does not start is missing', async () => {
  vi.stubEnv('CHROMIUM', '/bin/false')
  expect((await check('Chromium', docker)).finding).toEqual({
    state: 'missing',
    what: expect.stringContaining('/bin/false does not start: '),
    fix: { advice: 'correct or unset the variable CHROMIUM' },
  })
})

test('a Podman that answers is not blamed for a registry that it was not asked to pull from', async () => {
  expect((await check('base image', podman)).finding).toEqual({
    state: 'unknown',
    what: 'not available locally; with this engine, only a pull shows whether a registry has it',
  })
  expect((await check('base image', docker)).finding).toMatchObject({ state: 'missing' })
})

test.each([
  ['/var/lib/docker', docker],
  ['/var/lib/containerd', { ...docker, DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] }],
])('free space is checked where the images are: %s', async (folder, info) => {
  expect((await check('disk', info)).finding?.what).toContain(`free for container images (${folder})`)
})
