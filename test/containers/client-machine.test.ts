// A client command of a lab runs over SSH, and must not stay behind with its connection when Haywire gives up on it.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import ssh2 from 'ssh2'
import { expect, onTestFinished, test } from 'vitest'
import { onClientMachine } from '../../containers/generic/client-machine.ts'
import { loginFile } from '../../containers/twin-lab.ts'
import { runHere, type CommandLimits } from '../../harness/host/commands.ts'
import { readIfThere } from '../../harness/host/read-file.ts'
import { startSshServer } from '../harness/access/ssh/ssh-server.ts'
import { temporaryFolder } from '../reports/literal.ts'

const limitMs = 20_000

async function clientMachine() {
  const dir = temporaryFolder()
  // Like sshd, it gives each command a bash in its own session, and leaves that running when the client has gone.
  const launcher = ['setsid', '--fork', '--wait', 'sh', '-c', 'exec bash "$@"']
  const server = await startSshServer({ takes: ['publickey'], launcher })
  onTestFinished(async () => server[Symbol.asyncDispose]())
  writeFileSync(join(dir, 'id'), ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 }).private, { mode: 0o600 })
  const settings = ['StrictHostKeyChecking no', 'UserKnownHostsFile /dev/null', 'LogLevel ERROR', 'IdentitiesOnly yes']
  writeFileSync(loginFile({ dir }), [`Port ${server.to.port}`, `IdentityFile ${dir}/id`, ...settings].join('\n'))
  const run = (command: string, limits: Partial<CommandLimits> = {}) => {
    const how = { variables: [], readsInput: limits.pipes !== undefined }
    const line = onClientMachine({ dir, address: () => server.to.host }, command, how)
    return runHere(line, { env: {}, folder: dir, limitMs, ...limits })
  }
  return { dir, run }
}

test('a command has an empty input, and returns its own output and exit code', async () => {
  const { run } = await clientMachine()
  expect(await run("(cat); cat <<'END'; exit 3 # a comment\nit's done\nEND")).toMatchObject({
    code: 3,
    printed: "it's done",
  })
})

test('a command that could stay running is told that no further request will come', async () => {
  const { run } = await clientMachine()
  expect(await run('echo "[${HAYWIRE_DONE-unset}]"')).toMatchObject({ code: 0, printed: '[]' })
})

test('a command is the login shell, so it can signal itself', async () => {
  const { run } = await clientMachine()
  expect(await run("trap 'exit 7' TERM; kill $$; echo goes on")).toMatchObject({ code: 7, printed: '' })
})

test.each([
  ['without input', {}],
  ['that reads its input', { pipes: { input: new PassThrough(), output: new PassThrough() } }],
])('a command %s is killed there with its children', async (_, limits) => {
  const { dir, run } = await clientMachine()
  const [file, over] = [join(dir, 'pid'), new AbortController()]
  const ended = run(`sleep 60 & echo $! >${dir}/new; mv ${dir}/new ${file}; wait`, { ...limits, signal: over.signal })
  await expect.poll(() => existsSync(file), { timeout: limitMs }).toBe(true)
  const child = `/proc/${readFileSync(file, 'utf8').trim()}/cmdline`
  await expect.poll(() => readIfThere(child), { timeout: limitMs }).toContain('sleep')
  over.abort()
  expect(await ended).toMatchObject({ cutShort: 'it was aborted' })
  await expect.poll(() => readIfThere(child) ?? '', { timeout: limitMs }).toBe('')
})
