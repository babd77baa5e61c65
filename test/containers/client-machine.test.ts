// A client command of a lab runs over SSH, and must not stay behind with its connection when Haywire gives up on it.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import ssh2 from 'ssh2'
import { expect, onTestFinished, test } from 'vitest'
import { onClientMachine } from '../../containers/generic/client-machine.ts'
import { loginFile } from '../../containers/twin-lab.ts'
import { runHere } from '../../harness/host/commands.ts'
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
  const run = (command: string, limits = {}, readsInput = 'pipes' in limits) => {
    const line = onClientMachine({ dir, address: () => server.to.host }, command, { variables: [], readsInput })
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

test('a command that can stay running gets its further requests, and does not wait if there are none', async () => {
  const { run } = await clientMachine()
  const command = ': "$HAYWIRE_DONE"; read -r line; echo "[$line]"'
  expect(await run(command)).toMatchObject({ code: 0, printed: '[]' })

  const pipes = { input: new PassThrough(), output: new PassThrough() }
  pipes.input.write('next\n')
  expect((await run(command, { pipes, env: { HAYWIRE_DONE: 'done' } }, false)).code).toBe(0)
  expect(String(pipes.output.read())).toBe('[next]\n')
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
