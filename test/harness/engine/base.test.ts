import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ensureBase, sourcesFrom } from '../../../harness/engine/base.ts'
import { Engine } from '../../../harness/engine/engine.ts'
import { mockEngine } from './mock-engine.ts'

beforeEach(() => {
  // Without mmdebstrap, whatever this host has.
  vi.stubEnv('PATH', '/nowhere')
})

afterEach(() => {
  vi.unstubAllEnvs()
})

/** A Podman, which cannot query a registry. Its pull has the given result. */
async function podmanThatPulls(end: object): Promise<Engine> {
  let pulled = false
  return new Engine(
    await mockEngine(({ method, path }) => {
      if (path === '/images/create') {
        pulled = !('error' in end)
        return { progress: [{ status: 'Trying to pull docker.io/library/debian:bookworm-slim...' }, end] }
      }
      if (method === 'GET' && path === '/images/debian:bookworm-slim/json' && pulled)
        return { json: { Id: 'sha256:1' } }
      if (path.startsWith('/distribution/')) return { status: 404, json: { message: `Path ${path} is not supported` } }
      return { status: 404, json: { message: 'no such image' } }
    }),
  )
}

test('an engine that cannot query a registry tries a pull', async () => {
  const said: string[] = []
  const engine = await podmanThatPulls({ status: 'Download complete' })
  expect(await ensureBase(engine, line => said.push(line))).toEqual({ tag: 'debian:bookworm-slim', id: 'sha256:1' })
  expect(said).toEqual(['pulling the base image debian:bookworm-slim'])
})

test('a pull that failed is the reason that is given', async () => {
  const engine = await podmanThatPulls({ error: 'pinging container registry: no such host' })
  await expect(ensureBase(engine, () => undefined)).rejects.toThrow(
    "debian:bookworm-slim could not be pulled (pulling debian:bookworm-slim failed: pinging container registry: no such host), and mmdebstrap, which builds it from Debian's packages, is not installed. Run `npx haywire doctor --fix`",
  )
})

test.each([
  [
    'the archives of a Debian 12',
    [
      'Debian|http://archive.example/debian|bookworm|main',
      'Debian|http://archive.example/debian|bookworm-updates|main',
      'Debian|http://archive.example/security|bookworm-security|main',
    ],
    [
      'deb http://archive.example/debian bookworm main',
      'deb http://archive.example/debian bookworm-updates main',
      'deb http://archive.example/security bookworm-security main',
    ],
  ],
  [
    'those of a later Debian, with our suite',
    ['Debian|http://archive.example/debian|trixie|main', 'Debian|http://archive.example/debian|trixie|contrib'],
    ['deb http://archive.example/debian bookworm main', 'deb http://archive.example/debian bookworm-updates main'],
  ],
  [
    'not what others offer beside them',
    ['Vendor|https://packages.example/apt|bookworm|main', 'Ubuntu|http://ubuntu.example|noble|main'],
    [],
  ],
  ['none where apt says nothing', [], []],
])('the base image is made from %s', (_, targets, sources) => {
  expect(sourcesFrom(targets.join('\n'))).toEqual(sources)
})
