// `haywire container` on an engine at a tcp:// address: what goes in, what comes out, and that every end heals.
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { $, type ProcessPromise } from 'zx/core'
import { projectRoot } from '../../app/project.ts'
import { composeLabels } from '../../harness/engine/attached/compose.ts'
import { sidecarImageFolder } from '../../harness/engine/attached/sidecar.ts'
import { ensureBase } from '../../harness/engine/base.ts'
import { ensureImage, imageOf } from '../../harness/engine/images.ts'
import { openEngine } from '../../harness/engine/open.ts'
import { engineOverTls } from './engine-over-tls.ts'
import { ensureNodeImage } from './node-image.ts'

const quietly = (): void => undefined
const engine = await openEngine(quietly)
const python = imageOf('sidecar', sidecarImageFolder, await ensureBase(engine, quietly))
await ensureImage(engine, python, quietly)
const base = await ensureNodeImage(engine, quietly)

const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
const project = join(folder, 'my project')
const web = `web-${randomBytes(4).toString('hex')}`
const token = randomBytes(12).toString('hex')
const files = {
  '../key': 'from-outside-the-project',
  'data.db': 'intact',
  'compose.yaml': `services: { web: { image: '${python.tag}' } }`,
  'target.yaml': `name: ${web}
system: described
compose: compose.yaml
nodes: [{ service: web }]
endpoints:
  web: { url: 'http://NODE:8000/', headers: { X-Token: 'env:WEB_TOKEN', X-Key: 'file:${folder}/key' } }
onNodes: { isPrimary: 'true', healthCheck: 'test -d /proc/1' }
limits: { outage: 10min }`,
  'pause.ts': `import { scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
export default scenario({ title: 'The server is paused', disruption: { failure: 'degraded' } }, async t => {
  await using fault = await t.cluster.inject(pauseProcess(t.cluster.node('web'), 'python3'))
  await fault.hold('4min', t.signal)
  await fault.heal()
  await t.expectServed([t.cluster.node('web')])
  await t.expectHealthy()
})`,
}
mkdirSync(project)
for (const [name, content] of Object.entries(files)) writeFileSync(join(project, name), content)

const env = { ...process.env, ...(await engineOverTls(engine.socket, folder)), WEB_TOKEN: token }
const shell = $({ cwd: project, env, quiet: true })
const docker = async (...words: string[]): Promise<string> => (await shell`docker ${words}`).stdout.trim()
const haywire = (...words: string[]): ProcessPromise =>
  shell`exec ${process.execPath} ${join(projectRoot, 'bin/haywire.mjs')} ${words}`.nothrow()
const inContainer = (...words: string[]): ProcessPromise =>
  haywire('container', '--socket', engine.socket, '--copy', '../key', ...words)

// The user's own project, which was started from the original folder and must outlive every run.
const marks = {
  [composeLabels.project]: web,
  [composeLabels.service]: 'web',
  [composeLabels.files]: join(project, 'compose.yaml'),
}
const labels = Object.entries(marks).map(([key, value]) => `--label=${key}=${value}`)
await docker('network', 'create', web)
await docker(
  'run',
  '--detach',
  `--name=${web}`,
  `--network=${web}`,
  ...labels,
  python.tag,
  'python3',
  '-m',
  'http.server',
  '--directory',
  '/srv',
)
afterAll(async () => {
  await docker('rm', '--force', web)
  await docker('network', 'rm', web)
  rmSync(folder, { recursive: true })
})
const pid = await docker('inspect', '--format={{.State.Pid}}', web)
const isPaused = (): boolean => /^State:\s+T/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
const patiently = { timeout: 150_000, interval: 250 }

/** Starts a run, and resolves once its fault is active. */
async function pausedRun(out: string): Promise<{ run: ProcessPromise; name: string }> {
  const run = inContainer(
    '--image=haywire/cli',
    'run',
    './pause.ts',
    '--target=target.yaml',
    '--yes',
    web,
    '--out',
    out,
  )
  let said = ''
  for (const stream of [run.stdout, run.stderr]) stream.on('data', text => (said += text))
  await expect.poll(() => isPaused() || run.output !== null, patiently).toBe(true)
  expect(isPaused(), said).toBe(true)
  return { run, name: /haywire-cli-\w+/.exec(said)?.[0] ?? '' }
}

const containersOf = (name: string): Promise<string> => docker('ps', '--all', '--quiet', `--filter=name=${name}`)

test('the engine is refused from outside, and ready from inside', { timeout: 900_000 }, async () => {
  const outside = await haywire('doctor', '--target', 'target.yaml')
  expect([outside.exitCode, outside.stdout]).toEqual([3, expect.stringContaining('npx haywire container run')])
  const inside = await inContainer('--base', base, 'doctor', '--target', 'target.yaml', '--json')
  expect(inside.exitCode, inside.stdall).toBe(0)
  expect(JSON.parse(inside.stdout)).toMatchObject({ fit: true })
})

test.each([
  ['--network=host', 'cannot see the processes of its containers'],
  ['--network=none', 'cannot reach the addresses of its containers'],
])('a container that has only the socket and %s %s', async (network, reason) => {
  const socket = `--volume=${engine.socket}:/var/run/docker.sock`
  const { exitCode, stdout } = await shell`docker run --rm ${network} ${socket} haywire/cli haywire doctor`.nothrow()
  expect([exitCode, stdout]).toEqual([3, expect.stringContaining(reason)])
})

test('the exit code and the message of the command come out', async () => {
  const { exitCode, stderr } = await inContainer('--image=haywire/cli', 'run', '--no-such-option')
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining("unknown option '--no-such-option'")])
})

test('Ctrl-C heals and brings only the reports out, and no command line has the secret', async () => {
  const { run, name } = await pausedRun(join(project, 'runs/interrupted'))
  await docker('exec', name, 'sh', '-c', 'echo faulted > data.db')
  const commandLines = (await shell`ps -eww -o args`).stdout
  run.child?.kill('SIGINT')
  const { exitCode, stdall } = await run
  expect([exitCode, isPaused(), await containersOf(name)], stdall).toEqual([130, false, ''])
  expect(existsSync(join(project, 'runs/interrupted/junit.xml'))).toBe(true)
  expect(readFileSync(join(project, 'data.db'), 'utf8')).toBe('intact')
  expect(commandLines.includes(token)).toBe(false)
})

test('after `docker kill`, the guardian container heals', async () => {
  const { run, name } = await pausedRun('runs/killed')
  await docker('kill', name)
  const { exitCode, stdall } = await run
  expect([exitCode, isPaused(), await containersOf(name)], stdall).toEqual([130, false, ''])
  expect(readFileSync(join(project, 'runs/killed/guardian.log'), 'utf8')).toContain('healed: ')
})

test('if the command itself is killed, the run heals and ends', async () => {
  const { run, name } = await pausedRun('runs/orphaned')
  run.child?.kill('SIGKILL')
  await expect.poll(() => containersOf(name), patiently).toBe('')
  expect(isPaused()).toBe(false)
})

test('if both containers are killed, it exits 5, and the command that it prints heals', async () => {
  const { run, name } = await pausedRun('runs/unguarded')
  await docker('kill', `${name}-guardian`)
  await docker('kill', name)
  expect([(await run).exitCode, isPaused()]).toEqual([5, true])
  const hint = /Run: npx haywire (container .*)/.exec((await run).stderr)?.[1] ?? ''
  const { exitCode, stdall } = await haywire(...hint.split(' '))
  expect([exitCode, isPaused()], stdall).toEqual([0, false])
})
