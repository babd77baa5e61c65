// What a login prints by itself is not taken for a command's output, and an expired password is called that.
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { inspectAsRoot } from '../../../../app/targets/inspect-as-root.ts'
import { plainShell, rootShell } from '../../../../harness/access/shell.ts'
import { SshConnection } from '../../../../harness/access/ssh/connection.ts'
import { untilEnd } from '../../../until-end.ts'
import { startSshServer } from './ssh-server.ts'

beforeEach(() => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  return () => vi.unstubAllEnvs()
})

async function loginThatRuns(rcFile: string): Promise<SshConnection> {
  const server = await startSshServer({ rcFile })
  onTestFinished(() => server[Symbol.asyncDispose]())
  return new SshConnection('node-1', server.to)
}

const talkative = "echo 'Welcome to node-1'; printf 'no newline'; echo 'stty: not a terminal' >&2"

test.each([
  ['in the kept shell', {}],
  ['in a session of its own', { stdin: '' }],
])('what .bashrc prints is not part of the output of a command %s', async (_, options) => {
  const shell = rootShell(await loginThatRuns(talkative))
  for (const word of ['first', 'second'])
    expect(await shell.run(`echo ${word}; echo oops >&2; exit 3`, options)).toMatchObject({
      code: 3,
      stdout: `${word}\n`,
      stderr: 'oops\n',
    })
})

test('what .bashrc prints is not part of a stream', async () => {
  const lines: string[] = []
  const shell = rootShell(await loginThatRuns(talkative))
  const { ended } = await shell.stream('echo 1; echo 2', { onLine: line => lines.push(line), signal: untilEnd() })
  await ended
  expect(lines).toEqual(['1', '2'])
})

test('a root shell is recognized although .bashrc prints', async () => {
  const shell = rootShell(await loginThatRuns(talkative))
  const asRoot = { ...shell, run: (command: string) => shell.run(`id() { echo 0; }\n${command}`) }
  expect(await inspectAsRoot(asRoot, untilEnd())).not.toContain('Welcome to node-1')
})

// As OpenSSH 9.2 prints it.
const expired = `printf '%s\\n' 'You are required to change your password immediately (administrator enforced).' \\
  'WARNING: Your password has expired.' 'Password change required but no TTY available.' >&2; exit 1`

test.each([
  ['a console command', plainShell],
  ['a root shell', rootShell],
  ['sudo', (connection: SshConnection) => rootShell(connection, { sudo: true })],
])('an expired password is named as the reason why %s does not run', async (_, shellOf) => {
  await expect(shellOf(await loginThatRuns(expired)).run('true')).rejects.toMatchObject({
    kind: 'question',
    message: 'root@node-1: the password has expired, so sshd runs no command',
  })
})
