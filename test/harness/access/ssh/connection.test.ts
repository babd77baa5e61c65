// Each kind of SSH failure has its own error kind, and nothing waits forever.
import { execFile, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import ssh2 from 'ssh2'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { completionsAtPrompt, promptShell } from '../../../../harness/access/console/products.ts'
import { plainShell, rootShell } from '../../../../harness/access/shell.ts'
import { SshConnection } from '../../../../harness/access/ssh/connection.ts'
import type { SshAccess } from '../../../../harness/target/target.ts'
import { startSshServer } from './ssh-server.ts'
import { failure, transportContract } from '../transport-contract.ts'
import { untilEnd } from '../../../until-end.ts'

beforeEach(() => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
})
afterEach(() => {
  vi.unstubAllEnvs()
})

const ownKey = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })

const noSudo = spawnSync('sudo', ['-n', 'true']).status === 0 ? undefined : 'there is no sudo here that may do it'

/** Holds one key, and signs with it. */
async function startAgent({ private: text }) {
  const key = ssh2.utils.parseKey(text)
  const path = join(mkdtempSync(join(tmpdir(), 'haywire-agent-')), 'socket')
  const server = createServer(socket => {
    const agent = new ssh2.AgentProtocol(false)
    agent.on('identities', request => agent.getIdentitiesReply(request, [key]))
    agent.on('sign', (request, _key, data) => agent.signReply(request, key.sign(data)))
    socket.pipe(agent).pipe(socket)
  }).listen(path)
  await once(server, 'listening')
  return {
    path,
    async [Symbol.asyncDispose]() {
      server.close()
      rmSync(dirname(path), { recursive: true })
    },
  }
}

function root(to: SshAccess): ReturnType<typeof rootShell> {
  return rootShell(new SshConnection('node', to))
}

test.each([
  [
    "root's password, wrong or not",
    ['password'],
    {},
    'wrong password, or root may not log in by password (default: PermitRootLogin prohibit-password): log in with a key',
  ],
  ["another user's wrong password", ['password'], { user: 'admin' }, 'wrong password'],
  [
    'a password where only keys are taken',
    ['publickey'],
    {},
    'it takes no password, only publickey: log in with a key',
  ],
  [
    'a key where only passwords are taken',
    ['password'],
    { password: undefined, privateKey: 'env:HAYWIRE_TEST_KEY' },
    'it takes no key, only password: log in with a password',
  ],
])('a refused login: %s', async (_, takes, login, why) => {
  await using server = await startSshServer({ takes })
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'wrong')
  vi.stubEnv('HAYWIRE_TEST_KEY', ownKey.private)
  expect(await failure(root({ ...server.to, ...login }).run('true'))).toEqual({
    kind: 'refused-login',
    message: `${login.user ?? 'root'}@node (HOST) refuses the login: ${why}`,
  })
})

test('a key logs in, from a file or from the SSH agent', async () => {
  await using server = await startSshServer({ takes: ['publickey'] })
  const { password: _, ...to } = server.to
  vi.stubEnv('HAYWIRE_TEST_KEY', ownKey.private)
  expect((await root({ ...to, privateKey: 'env:HAYWIRE_TEST_KEY' }).run('echo in')).stdout).toBe('in\n')
  await using agent = await startAgent(ownKey)
  vi.stubEnv('SSH_AUTH_SOCK', agent.path)
  expect((await root({ ...to, agent: true }).run('echo in')).stdout).toBe('in\n')
})

test.skipIf(noSudo)(
  `a user may become root by sudo, and we still know by which way we came${noSudo ? ` (skipped: ${noSudo})` : ''}`,
  async () => {
    vi.stubEnv('SSH_CONNECTION', '10.0.0.1 50000 10.0.0.5 22')
    await using server = await startSshServer()
    const shell = rootShell(new SshConnection('node', server.to), { sudo: true })
    const asked = `echo "$(id -u) $SSH_CONNECTION $SUDO_USER it's \\$"; cat`
    const kept = await shell.run(asked)
    const own = await shell.run(asked, { stdin: 'and more' })
    expect([kept.stdout, own.stdout]).toEqual([
      "0 10.0.0.1 50000 10.0.0.5 22 root it's $\n",
      "0 10.0.0.1 50000 10.0.0.5 22 root it's $\nand more",
    ])
  },
)

test.each([
  [
    'sudo: a password is required',
    'it asks for a password. Add `sudoPassword: env:NAME` to `root`, or allow NOPASSWD in the sudoers file',
  ],
  [
    'sudo-rs: interactive authentication is required',
    'it asks for a password. Add `sudoPassword: env:NAME` to `root`, or allow NOPASSWD in the sudoers file',
  ],
  ['sudo: sorry, you must have a tty to run sudo', 'sudo: sorry, you must have a tty to run sudo'],
])('a refusal by sudo is reported: %s', async (said, why) => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-sudo-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'sudo'), `#!/bin/sh\necho '${said}' >&2\nexit 1\n`, { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  await using server = await startSshServer()
  const shell = rootShell(new SshConnection('node', { ...server.to, user: 'admin' }), { sudo: true })
  expect(await failure(shell.run('id'))).toEqual({
    kind: 'refused-login',
    message: `admin@node cannot become root with sudo: ${why}`,
  })
})

test('a missing SSH agent is reported before connecting', async () => {
  await using server = await startSshServer({ takes: ['publickey'] })
  const { password: _, ...to } = server.to
  vi.stubEnv('SSH_AUTH_SOCK', undefined)
  expect(await failure(root({ ...to, agent: true }).run('true'))).toEqual({
    kind: 'missing',
    message:
      'root@node: the target uses your SSH agent, but SSH_AUTH_SOCK is not set. Run: eval "$(ssh-agent)"; ssh-add KEY',
  })
  vi.stubEnv('SSH_AUTH_SOCK', '/nowhere/agent')
  expect(await failure(root({ ...to, agent: true }).run('true'))).toEqual({
    kind: 'missing',
    message: 'root@node (HOST): the SSH agent at /nowhere/agent: Failed to connect to agent',
  })
})

test('a node that lets two commands run over a connection gets another for the third', async () => {
  await using server = await startSshServer({ mostSessions: 2 })
  const connection = new SshConnection('node', server.to)
  const shell = plainShell(connection)
  const both = join(mkdtempSync(join(tmpdir(), 'haywire-sessions-')), 'go')
  onTestFinished(() => rmSync(dirname(both), { recursive: true }))
  const waiting = ['a', 'b', 'c', 'd', 'e'].map(word =>
    shell.run(`echo ${word} >> ${both}.here; until [ -e ${both} ]; do sleep 0.01; done; echo ${word}`),
  )
  const all = `until [ "$(wc -l < ${both}.here)" = 5 ]; do sleep 0.01; done; touch ${both}`
  await promisify(execFile)('sh', ['-c', all], { signal: untilEnd() })
  expect((await Promise.all(waiting)).map(({ stdout }) => stdout)).toEqual(['a\n', 'b\n', 'c\n', 'd\n', 'e\n'])
  expect(server.logins()).toBe(3)
  connection.close()
})

test('another host key than the target has is refused, before any password is sent', async () => {
  await using server = await startSshServer()
  const { kind, message } = await failure(root({ ...server.to, hostKey: 'ecdsa-sha2-nistp256 AAAAold' }).run('true'))
  expect(kind).toBe('changed-host-key')
  expect(message.split('\n')).toEqual([
    'root@node (HOST) has a different host key than the target file:',
    '  expected ecdsa-sha2-nistp256 AAAAold',
    `  shown    ${server.to.hostKey}`,
  ])
  expect(server.logins()).toBe(0)
})

test('a host key of another type is a changed one', async () => {
  await using server = await startSshServer()
  expect(await failure(root({ ...server.to, hostKey: 'ssh-rsa AAAA' }).run('true'))).toEqual({
    kind: 'changed-host-key',
    message: 'root@node (HOST) has no host key of the expected type ssh-rsa',
  })
})

test('a port where nothing listens is unreachable', async () => {
  const server = await startSshServer()
  await server[Symbol.asyncDispose]()
  expect(await failure(root(server.to).run('true'))).toEqual({
    kind: 'unreachable',
    message: 'root@node cannot be reached at HOST: connect ECONNREFUSED HOST',
  })
})

test('a server that accepts and says nothing is a time-out of the command that waits', async () => {
  await using silent = createServer(socket => socket.on('error', () => undefined).resume()).listen(0, '127.0.0.1')
  await once(silent, 'listening')
  const { port } = silent.address() as AddressInfo
  const connection = new SshConnection('node', {
    host: '127.0.0.1',
    port,
    user: 'root',
    hostKey: 'ssh-ed25519 AAAA',
    password: 'env:HAYWIRE_TEST_PASSWORD',
  })
  expect(await failure(rootShell(connection).run('ha_status', { timeoutMs: 200 }))).toEqual({
    kind: 'timeout',
    message: 'root@node: "ha_status" did not finish within 200 ms',
  })
  connection.close()
})

test('a missing secret is reported with its reference', async () => {
  await using server = await startSshServer()
  expect(await failure(root({ ...server.to, password: 'env:HAYWIRE_NO_SUCH' }).run('true'))).toEqual({
    kind: 'missing',
    message: 'the environment variable HAYWIRE_NO_SUCH is not set; the target refers to a secret in it',
  })
})

transportContract(async () => {
  const server = await startSshServer()
  return { ...server, transport: new SshConnection('node', server.to) }
})

test('commands share one login, and a broken connection takes one more', async () => {
  await using server = await startSshServer()
  const shell = root(server.to)
  await shell.run('true')
  await shell.run('false')
  expect(server.logins()).toBe(1)
  const running = failure(shell.run('sleep 60'))
  setTimeout(() => server.hangUp(), 50)
  await running
  await shell.run('true')
  expect(server.logins()).toBe(2)
})

test.each([
  ['shows what is typed', 'delete all? yes\ndeleted\n'],
  ['hides it', 'delete all? yes\n'],
])('a question of a console that %s is answered when it is asked', async (terminal, stdout) => {
  await using server = await startSshServer({
    banner: 'Last login: Tue Sep  1',
    asks: { question: 'delete all? ', hidden: terminal === 'hides it' },
  })
  const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
  expect(await shell.run('purge', { answer: { question: 'delete all?', text: 'yes' } })).toMatchObject({
    code: null,
    stdout,
  })
})

test.for(['[sudo] password for root: ', '[sudo: authenticate] Password: '])('%j gets the password', async sudo => {
  await using server = await startSshServer({ banner: 'Last login: Tue Sep  1', sudo })
  const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
  expect(await shell.run('ha_status')).toMatchObject({ code: null, stdout: 'ran ha_status\n' })
})

test('what a console offers for TAB is read from its list', async () => {
  await using server = await startSshServer({
    banner: 'Last login: Tue Sep  1',
    offers: ['ha_start', 'ha_status', 'ha_stop'],
  })
  const connection = new SshConnection('node', server.to)
  expect(
    await completionsAtPrompt(
      connection,
      { entry: 'product-console', prompt: '>>', text: 'ha_' },
      new AbortController().signal,
    ),
  ).toEqual(['ha_start', 'ha_status', 'ha_stop'])
})

test('a console that has to be entered is asked at its prompt, and its terminal is taken off', async () => {
  await using server = await startSshServer({ banner: 'Last login: Tue Sep  1' })
  const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
  expect(await shell.run('ha_status')).toMatchObject({ code: null, stdout: 'ran ha_status\n', stderr: '' })
})

test('a prompt that is another than usual is learned from the session', async () => {
  await using server = await startSshServer({ banner: 'Welcome\r\nNode 7 (active)', prompt: '[admin@node-7] $' })
  const shell = promptShell(new SshConnection('node', server.to), { entry: 'product-console', prompt: '>>' })
  expect(await shell.run('ha_status')).toMatchObject({ code: null, stdout: 'ran ha_status\n', stderr: '' })
})

test('the group exchange is offered last', async () => {
  const offered = Promise.withResolvers<string>()
  await using server = createServer(socket => {
    socket.on('error', () => undefined).write('SSH-2.0-OpenSSH_9.2\r\n')
    socket.on('data', data => {
      const [list] = /[\w@.,-]*diffie-hellman[\w@.,-]*/.exec(data.toString('latin1')) ?? []
      if (list) offered.resolve(list)
      if (list) socket.destroy()
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const access = {
    host: '127.0.0.1',
    port,
    user: 'admin',
    password: 'env:HAYWIRE_TEST_PASSWORD',
    hostKey: ownKey.public,
  }
  await failure(plainShell(new SshConnection('node', access as SshAccess)).run('true'))
  expect((await offered.promise).match(/diffie-hellman[^,]*/g)?.at(-1)).toBe('diffie-hellman-group-exchange-sha256')
})
