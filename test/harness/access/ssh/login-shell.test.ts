import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { quote } from '../../../../harness/access.ts'
import { withAnyLoginShell } from '../../../../harness/access/ssh/login-shell.ts'
import { plainShell, rootShell } from '../../../../harness/access/shell.ts'
import { SshConnection } from '../../../../harness/access/ssh/connection.ts'
import { missingPrograms } from '../../../../scripts/test-programs.ts'
import { startSshServer } from './ssh-server.ts'
import { failure } from '../transport-contract.ts'

beforeEach(() => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
})

const awkward = `-it's "100%" $HOME \`id\` !! \\n \\\\ \\047 é\nnext`
const noTcsh = missingPrograms(['tcsh'])

test.skipIf(noTcsh)(
  `commands run in sh if the login shell is tcsh${noTcsh ? ` (skipped: ${noTcsh})` : ''}`,
  async () => {
    // As sshd does it: the login shell gets the command line.
    const launcher = ['env', 'SHELL=/usr/bin/tcsh', 'sh', '-c', 'exec tcsh -f -c "$3"', '-']
    await using server = await startSshServer({ launcher, rcFile: 'echo Welcome' })
    const connection = new SshConnection('node', server.to)
    for (const shell of [rootShell(connection), withAnyLoginShell(plainShell(connection))])
      for (const options of [{}, { stdin: '' }])
        expect(await shell.run(`text=${quote(awkward)}\nprintf %s "$text"; exit 3`, options)).toMatchObject({
          code: 3,
          stdout: awkward,
          stderr: '',
        })
  },
)

test('what a login shell prints is not part of the output', async () => {
  await using server = await startSshServer({ rcFile: 'SHELL=/bin/sh; printf Welcome; echo late >&2' })
  const shell = withAnyLoginShell(plainShell(new SshConnection('node', server.to)))
  expect(await shell.run('echo out')).toMatchObject({ stdout: 'out\n', stderr: '' })
})

test('a login that is no shell gets its commands unchanged', async () => {
  const answers = { 'echo haywire-shell "$SHELL"': '% Unknown command\n', 'show version': '8.1\n' }
  await using server = await startSshServer({ answers })
  const shell = withAnyLoginShell(plainShell(new SshConnection('node', server.to)))
  expect((await shell.run('show version')).stdout).toBe('8.1\n')
})

/** Puts a `sudo -S -p PROMPT` on the PATH that takes this password, or asks for none. Returns what was typed. */
function sudoTaking(password: string | undefined): () => string {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-sudo-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const ask = `until [ "$typed" = ${password} ]; do printf %s "$3" >&2
    read -r typed || exit 1; echo "$typed" >>${folder}/typed; done`
  writeFileSync(join(folder, 'typed'), '')
  writeFileSync(join(folder, 'sudo'), `#!/bin/sh\n${password ? ask : ''}\nshift 3; exec "$@"\n`, { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  return () => readFileSync(join(folder, 'typed'), 'utf8')
}

test.each(['right', undefined])("the command's input has no password if sudo takes %s", async password => {
  sudoTaking(password)
  await using server = await startSshServer({ rcFile: 'echo Welcome' })
  const shell = rootShell(new SshConnection('node', server.to), { ...server.to, sudo: true })
  expect(await shell.run('echo kept')).toMatchObject({ code: 0, stdout: 'kept\n', stderr: '' })
  expect(await shell.run('cat', { stdin: 'input' })).toMatchObject({ code: 0, stdout: 'input', stderr: '' })
})

test('a password that sudo rejects is tried only once', async () => {
  const typed = sudoTaking('right')
  vi.stubEnv('SUDO_PASSWORD', 'wrong')
  await using server = await startSshServer()
  const root = { ...server.to, sudo: true, sudoPassword: 'env:SUDO_PASSWORD' } as const
  const shell = rootShell(new SshConnection('node', server.to), root)
  for (const command of ['id', 'id'])
    expect(await failure(shell.run(command))).toEqual({
      kind: 'refused-login',
      message: 'root@node cannot become root with sudo: it rejects the password at env:SUDO_PASSWORD',
    })
  expect(typed()).toBe('wrong\n')
})

test('a sudo password that is changed during the run is tried only once more', async () => {
  sudoTaking('right')
  await using server = await startSshServer()
  const shell = rootShell(new SshConnection('node', server.to), { ...server.to, sudo: true })
  await shell.run('id', { stdin: '' })
  const typed = sudoTaking('changed')
  for (const command of ['id', 'id']) expect((await failure(shell.run(command))).kind).toBe('refused-login')
  expect(typed()).toBe('right\n')
})
