import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Engine } from '../../../harness/engine/engine.ts'
import { mockEngine, type Answer } from './mock-engine.ts'

/** An engine that answers so when it is asked to build, and a folder to build. */
async function builder(answer: Answer): Promise<{ engine: Engine; folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'Dockerfile'), 'FROM scratch\n')
  return { engine: new Engine(await mockEngine(() => answer)), folder }
}

test.each([
  ['Docker', 'Step 1/1 : FROM scratch'],
  ['Podman', 'STEP 1/1: FROM scratch'],
])('a build with %s says its steps', async (_, step) => {
  const { engine, folder } = await builder({ progress: [{ stream: `${step}\n` }, { stream: ' ---> 0123\n' }] })
  const said: string[] = []
  await engine.buildImage('haywire/test:1', folder, { args: {}, content: '1', say: line => said.push(line) })
  expect(said).toEqual([step])
})

const refuses = { status: 400, json: { message: 'the classic builder was removed' } }

/** The only `docker` on the PATH. */
function dockerCommand(script?: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-docker-'))
  if (script !== undefined) writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  vi.stubEnv('PATH', folder)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
}

test('where the API of an engine builds nothing any more, the docker command does', async () => {
  const { engine, folder } = await builder(refuses)
  dockerCommand('echo "$*"; echo >&2; echo done >&2')
  const said: string[] = []
  const build = () =>
    engine.buildImage('haywire/test:1', folder, {
      args: { BASE: 'debian' },
      content: '1',
      say: line => said.push(line),
    })
  await build()
  expect(said.toSorted()).toEqual([
    `--host unix://${engine.socket} build --network host --build-arg BASE=debian --label io.haywire=image --label io.haywire.content=1 --tag haywire/test:1 ${folder}`.slice(
      0,
      100,
    ),
    'done',
  ])
  dockerCommand('echo "no space left" >&2; exit 1')
  await expect(build()).rejects.toThrow(
    /classic builder was removed. The docker command failed too: docker build exited with 1: no space left$/,
  )
})

test('an engine whose API builds nothing any more is named, with the command that does', async () => {
  dockerCommand()
  const { engine, folder } = await builder(refuses)
  await expect(
    engine.buildImage('haywire/test:1', folder, { args: { BASE: 'debian' }, content: '1', say: () => undefined }),
  ).rejects.toThrow(
    `the container engine at ${engine.socket} cannot build haywire/test:1: (HTTP code 400) unexpected - the classic builder was removed. To build it manually, run: docker --host unix://${engine.socket} build --network host --build-arg BASE=debian --label io.haywire=image --label io.haywire.content=1 --tag haywire/test:1 ${folder}`,
  )
})
