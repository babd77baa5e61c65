// A command is never typed as the answer to an unexpected question.
import { setTimeout as pause } from 'node:timers/promises'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { questionIn } from '../../../harness/access/questions.ts'
import { plainShell } from '../../../harness/access/shell.ts'
import { promptShell, terminalShell } from '../../../harness/access/console/products.ts'
import { SshConnection } from '../../../harness/access/ssh/connection.ts'
import { limitThatPasses } from '../../until-end.ts'
import { startSshServer } from './ssh/ssh-server.ts'

test.each([
  'New password:',
  'Enter new UNIX password: ',
  '(current) UNIX password:',
  'Retype new password:',
  "admin@ssm's password:",
  'Password for admin:',
  'Enter passphrase for key:',
  'Verification code:',
  'Are you sure?',
  'Are you sure? >',
  'Are you sure you want to continue (yes/no)?',
  'Continue? [y/N]',
  'Do you accept the licence? (yes/no/print) ',
  'Is this ok [y/d/N]: ',
  "Enter 'yes' to continue:",
  'ssm login:',
  'Press any key to continue...',
  'WARNING: terminal is not fully functional -  (press RETURN)',
  '--More--',
  '--More--(42%)',
  '<--- More --->',
  'lines 1-23',
  '(END)',
  ':',
])('a question: %s', line => {
  expect(questionIn(line)).toBe(line.trim())
})

test.each([
  '',
  '>>',
  '[admin@node-7 ~]$',
  'root@nfs-1:~#',
  'ssm-login>',
  'Starting Cluster (corosync)...',
  'Last login: Tue Sep  1 10:00:00 2026 from 10.0.0.1',
  '*s Alternates: /',
  'OK',
  'Node 7 (active)',
])('no question: %s', line => {
  expect(questionIn(line)).toBeUndefined()
})

describe('at a console that asks', () => {
  beforeEach(() => {
    vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
    onTestFinished(() => {
      vi.unstubAllEnvs()
    })
  })

  /** The question has stood there for long enough as soon as it is seen. */
  async function refused(work: Promise<unknown>): Promise<unknown> {
    const limit = limitThatPasses(4000)
    let error: unknown
    const ended = work.then(
      () => new Error('it worked'),
      (reason: unknown) => reason,
    )
    void ended.then(reason => {
      error = reason
    })
    while (error === undefined) {
      limit.now()
      await pause(10)
    }
    return error
  }

  const unexpected = (message: string) => expect.objectContaining({ kind: 'question', message })

  test('for a new password, where it is entered', async () => {
    await using server = await startSshServer({ banner: 'Your password has expired.', prompt: 'New password:' })
    const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
    expect(await refused(shell.run('ha_status'))).toEqual(
      unexpected('root@node: the console asks "New password:", and nothing was typed there'),
    )
    expect(server.typed).toEqual([])
  })

  test.each([
    [['Password:', 'New password:', 'Retype new password:'], 'New password:', ['Password: right']],
    [['Password:', 'Verification code:'], 'Verification code:', ['Password: right']],
    [['Password:', 'Second factor:'], 'Second factor:', ['Password: right']],
    [['Token:'], 'Token:', []],
  ])('more than the password, at the login: %j', async (asksAtLogin, asked, typed) => {
    await using server = await startSshServer({ takes: ['keyboard-interactive'], asksAtLogin })
    await expect(plainShell(new SshConnection('node', server.to)).run('true')).rejects.toEqual(
      unexpected(`root@node: the login asks "${asked}", and nothing was typed there`),
    )
    expect(server.typed).toEqual(typed)
  })

  test.each([[['Password:']], [['Passwort:']], [['密码：']], [['Password: ', 'LDAP Password: ']]])(
    'for nothing but the password: %j',
    async asksAtLogin => {
      await using server = await startSshServer({ takes: ['keyboard-interactive'], asksAtLogin })
      expect(await plainShell(new SshConnection('node', server.to)).run('true')).toMatchObject({ code: 0 })
    },
  )

  test('whether somebody is sure, after a command', async () => {
    await using server = await startSshServer({
      banner: 'x',
      asks: { question: 'Are you sure? [y/N] ', hidden: false },
    })
    const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
    const asked = { question: 'delete all?', text: 'yes' }
    expect(await refused(shell.run('purge', { answer: asked }))).toEqual(
      unexpected('root@node: after "purge" the console asks "Are you sure? [y/N]", and nothing was typed there'),
    )
    expect(server.typed).toEqual(['purge'])
  })

  test('an unknown prompt without a sign is not taken for one', async () => {
    await using server = await startSshServer({ banner: 'x', prompt: 'Choose wisely' })
    const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
    // A busy host may need longer to log in.
    let message = 'did not finish'
    for (let timeoutMs = 700; /did not finish(?!.*Choose)/.test(message); timeoutMs *= 2)
      message = await shell.run('ha_status', { timeoutMs }).then(
        () => 'it worked',
        (error: Error) => error.message,
      )
    expect(message).toContain(
      'Haywire waited for ">>" (`console.prompt`), and the console last showed "x", "Choose wisely"',
    )
    expect(server.typed).toEqual([])
  })

  const ends = /^OK$/

  test('for a new password instead of a greeting, at a terminal', async () => {
    await using server = await startSshServer({
      console: { greeting: 'Expired.\nNew password: ', answer: () => 'OK\n' },
    })
    const shell = terminalShell(new SshConnection('node', server.to), ends)
    expect(await refused(shell.run('xStatus'))).toEqual(
      unexpected('root@node: the console asks "New password:", and nothing was typed there'),
    )
    expect(server.typed).toEqual([])
  })

  test('between two commands, at a terminal', async () => {
    await using server = await startSshServer({
      console: {
        greeting: 'OK\n',
        answer: line => (line === 'first' ? 'OK\n\nThis session ends. Password: ' : 'OK\n'),
      },
    })
    const shell = terminalShell(new SshConnection('node', server.to), ends)
    // The question comes with the answer or right after it.
    const asked = await refused(shell.run('first').then(() => shell.run('second')))
    expect(asked).toMatchObject({
      kind: 'question',
      message: expect.stringContaining('"This session ends. Password:"'),
    })
    expect(server.typed).toEqual(['first'])
  })

  test('something else than was expected, of a plain command', async () => {
    await using server = await startSshServer()
    const shell = plainShell(new SshConnection('node', server.to))
    const answer = { question: 'delete all?', text: 'yes' }
    const ask = (question: string): string => `printf '${question}'; read answer; echo "got $answer"; exit 3`
    expect(await shell.run(ask('delete all? '), { answer })).toMatchObject({
      code: 3,
      stdout: 'delete all? yes\ngot yes\n',
    })
    expect(await refused(shell.run(ask('Your password: '), { answer }))).toMatchObject({
      kind: 'question',
      message: expect.stringContaining('asks "Your password:", and nothing was typed there'),
    })
  })
})
