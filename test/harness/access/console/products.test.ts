// A console that is a session at a terminal: one login, one answer for each command.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SshConnection } from '../../../../harness/access/ssh/connection.ts'
import { terminalShell } from '../../../../harness/access/console/products.ts'
import type { Access } from '../../../../harness/access.ts'
import { plainShell } from '../../../../harness/access/shell.ts'
import { readVerbatim } from '../../../../harness/sources/read-console.ts'
import { untilEnd } from '../../../until-end.ts'
import { startSshServer } from '../ssh/ssh-server.ts'

beforeEach(() => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
})
afterEach(() => {
  vi.unstubAllEnvs()
})

const ends = /^(OK|ERROR.*)$/
const answers = {
  greeting: '\nWelcome to X14\n\nOK\n\n',
  answer: (line: string) => (line === 'silence' ? '\nstill at it\n' : `\n*s ${line}: /\n*s/end\n\nOK\n\n`),
}
const consoleAt = server => terminalShell(new SshConnection('node', server.to), ends)

test('commands are typed one after the other, and each has its own answer', async () => {
  await using server = await startSshServer({ console: answers })
  const console = consoleAt(server)
  const [alarm, peers] = await Promise.all([console.run('Alarm'), console.run('Peers')])
  expect([alarm.stdout, peers.stdout]).toEqual(['\n*s Alarm: /\n*s/end\n\nOK\n', '\n*s Peers: /\n*s/end\n\nOK\n'])
  expect(server.logins()).toBe(1)
})

test('a greeting without such a line is over when the console falls silent', async () => {
  await using server = await startSshServer({ console: { ...answers, greeting: 'Welcome' } })
  expect((await consoleAt(server).run('Alarm')).stdout).toMatch(/\*s Alarm/)
})

test('a console that wakes at its first line answers the first command', async () => {
  let isAwake = false
  const answer = (line: string): string => {
    if (isAwake) return answers.answer(line)
    isAwake = true
    return '\nOK\n\n'
  }
  await using server = await startSshServer({ console: { greeting: 'Welcome', answer } })
  expect((await consoleAt(server).run('Alarm')).stdout).toMatch(/\*s Alarm/)
})

test('a command that is not answered in time is given up, and the next one has its own answer', async () => {
  await using server = await startSshServer({ console: answers })
  const console = consoleAt(server)
  await expect(console.run('silence', { timeoutMs: 200 })).rejects.toMatchObject({
    kind: 'timeout',
    message: expect.stringContaining('root@node: "silence" did not finish within 200 ms'),
  })
  expect((await console.run('Alarm')).stdout).toMatch(/\*s Alarm/)
})

test('a console that ends breaks the command, and is opened again for the next', async () => {
  await using server = await startSshServer({ console: answers })
  const console = consoleAt(server)
  await expect(console.run('bye')).rejects.toMatchObject({
    kind: 'broken',
    message: 'root@node: the console exited before it answered "bye"',
  })
  expect((await console.run('Alarm')).stdout).toMatch(/\*s Alarm/)
})

test("a script in ZStack's console stops at its first failed line", async () => {
  await using server = await startSshServer()
  const node = { name: 'a', addresses: { public: '127.0.0.1' }, console: { prompt: '#' } }
  const shell = plainShell(new SshConnection('a', server.to))
  const access = { target: { system: 'zstack', nodes: [node] }, console: () => shell } as unknown as Access
  const output = await readVerbatim({ command: 'false\necho on' }, { node }, access, { signal: untilEnd(), limitS: 20 })
  expect(output).toMatchObject({ text: '', failure: 'exited 1' })
})
