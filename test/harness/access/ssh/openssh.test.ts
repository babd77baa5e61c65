import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import ssh2 from 'ssh2'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { CommandResult } from '../../../../harness/access.ts'
import { openAccess } from '../../../../harness/access/index.ts'
import { hopOfCommand, hostArguments } from '../../../../harness/access/ssh/openssh/host.ts'
import { plainShell } from '../../../../harness/access/shell.ts'
import { promptShell } from '../../../../harness/access/console/products.ts'
import { SshConnection } from '../../../../harness/access/ssh/connection.ts'
import type { SshAccess, Target } from '../../../../harness/target/target.ts'
import { missingPrograms } from '../../../../scripts/test-programs.ts'
import { portOf } from '../../probes/listening.ts'
import { untilEnd } from '../../../until-end.ts'
import { startOpenSshLab } from './openssh-lab.ts'
import { failure, transportContract } from '../transport-contract.ts'

const missing = missingPrograms(['ssh', 'pgrep'])

function connectionTo(to: SshAccess): SshConnection {
  const connection = new SshConnection('node', to)
  onTestFinished(() => connection.close())
  return connection
}

function run(to: SshAccess, command = 'echo in'): Promise<CommandResult> {
  return plainShell(connectionTo(to)).run(command)
}

function knockAt(ssh: SshAccess, withinMs = 20_000, address = ssh.openSsh?.hostName ?? ssh.host): Promise<string> {
  const addresses: Record<string, string> = { public: address }
  const access = openAccess({ nodes: [{ name: 'node', ssh, addresses }] } as Target)
  return access.knock('node', { withinMs, signal: untilEnd() })
}

describe.skipIf(missing)(`through a jump host${missing ? ` (skipped: ${missing})` : ''}`, () => {
  transportContract(async () => {
    const lab = await startOpenSshLab()
    return { ...lab, hangUp: () => lab.gate.hangUp(), transport: connectionTo(lab.login()) }
  })

  test('exit code 255, a signal and more data than a window holds are passed on', async () => {
    await using lab = await startOpenSshLab()
    const shell = plainShell(connectionTo(lab.login()))
    const stdin = 'x'.repeat(3 * 1024 * 1024)
    expect((await shell.run('exit 255')).code).toBe(255)
    expect((await shell.run('kill -9 $$')).code).toBeNull()
    expect((await shell.run('cat', { stdin })).stdout.length).toBe(stdin.length)
    expect(lab.node.logins()).toBe(1)
  })

  test('a console gets a terminal', async () => {
    await using lab = await startOpenSshLab({ banner: 'Welcome' })
    const shell = promptShell(connectionTo(lab.login()), { entry: 'product-console', prompt: '>>' })
    expect((await shell.run('ha_status')).stdout).toBe('ran ha_status\n')
  })

  test.each([
    ['node', 'gate', /: the host key of node\.lab\.invalid is not in known_hosts$/],
    ['jump host', 'node', /: the host key of \[127\.0\.0\.1\]:\d+ is not in known_hosts$/],
  ] as const)('an unknown key of the %s is refused, whatever the configuration allows', async (_, known, message) => {
    await using lab = await startOpenSshLab({ known: [known], config: 'StrictHostKeyChecking no' })
    const before = readFileSync(join(lab.folder, 'known_hosts'), 'utf8')
    expect(await failure(run(lab.login()))).toEqual({
      kind: 'changed-host-key',
      message: expect.stringMatching(message),
    })
    expect([lab.node.logins(), readFileSync(join(lab.folder, 'known_hosts'), 'utf8')]).toEqual([0, before])
  })

  test('`hostKey` takes the place of known_hosts', async () => {
    await using lab = await startOpenSshLab({ known: ['gate'] })
    const withKey = (hostKey?: string): SshAccess => lab.login({ host: 'node', jump: 'gate', hostKey })
    expect((await run(withKey(lab.node.to.hostKey))).stdout).toBe('in\n')
    expect(await failure(run(withKey(ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 }).public)))).toEqual({
      kind: 'changed-host-key',
      message: 'root@node (ssh node, through gate): it has a different host key than the target file',
    })
  })

  test('a password logs in, and is not given to any other question', async () => {
    vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
    const written = { host: 'node', password: 'env:HAYWIRE_TEST_PASSWORD' }
    await using lab = await startOpenSshLab({ takes: ['password'] })
    expect((await run(lab.login(written))).stdout).toBe('in\n')
    expect((await failure(run(lab.login()))).kind).toBe('refused-login')
    await using other = await startOpenSshLab({
      takes: ['keyboard-interactive'],
      asksAtLogin: ['Password: ', 'Code: '],
    })
    await run(other.login(written))
    expect(other.node.typed).toEqual(['Password:  right', 'Code:  '])
  })

  test.each(['OpenSSH', 'built-in'])(
    '%s: a silent node blocks no login, and a wrong password is sent once',
    async client => {
      vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'wrong')
      await using lab = await startOpenSshLab({ takes: ['password'] })
      const to = client === 'OpenSSH' ? lab.login({ host: 'node', password: 'env:HAYWIRE_TEST_PASSWORD' }) : lab.node.to
      const silent = createServer(socket => socket.on('error', () => undefined).resume())
      const port = await portOf(silent)
      lab.behind.set(`node.lab.invalid:${port}`, port)
      const hanging = failure(run({ ...to, port }))
      await once(silent, 'connection')
      const others = Promise.all([to, to].map(async login => (await failure(run(login))).kind))
      expect(await Promise.race([hanging, others])).toEqual(['refused-login', 'refused-login'])
      expect(lab.node.passwords).toEqual(['wrong'])
    },
  )

  test("a jump host's refusal does not count against the node's password", async () => {
    vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
    await using lab = await startOpenSshLab({ takes: ['password'], config: 'PubkeyAuthentication no' })
    const { message } = await failure(run(lab.login({ host: 'node', password: 'env:HAYWIRE_TEST_PASSWORD' })))
    expect(message).toContain('Permission denied (publickey)')
    expect((await run(lab.node.to)).stdout).toBe('in\n')
  })

  test('the jump host tells whether the SSH port answers, but not if it is gone itself', async () => {
    await using lab = await startOpenSshLab()
    const login = lab.login()
    expect(await knockAt(login)).toBe('accepts')
    await lab.node[Symbol.asyncDispose]()
    expect(await knockAt(login)).toBe('refuses')
    lab.behind.clear()
    expect(await knockAt(login, 20)).toBe('silent')
    await lab.gate[Symbol.asyncDispose]()
    expect((await failure(knockAt(login, 20))).kind).toBe('unreachable')
  })

  test('a ProxyCommand is used for the login, and to tell whether the SSH port answers', async () => {
    const config = 'Host node\n  ProxyCommand ssh -F "$HAYWIRE_SSH_CONFIG" -W %h:%p gate'
    await using lab = await startOpenSshLab({ config })
    const login = lab.login()
    expect(login.openSsh).toEqual({ hostName: 'node.lab.invalid', proxied: true })
    expect([(await run(login)).stdout, await knockAt(login)]).toEqual(['in\n', 'accepts'])
    await lab.gate[Symbol.asyncDispose]()
    expect(await knockAt(login)).not.toBe('accepts')
  })

  test.each(['logged in', 'logging in'])('kill -9 leaves no process or file of a client that is %s', async state => {
    await using lab = await startOpenSshLab({
      config: 'ControlMaster auto\nControlPersist 1h\nControlPath /tmp/haywire-test-%C',
    })
    if (state === 'logging in') lab.behind.clear()
    const temporary = join(lab.folder, 'tmp')
    mkdirSync(temporary)
    const script = join(lab.folder, 'log-in.ts')
    writeFileSync(
      script,
      `import { logIn } from '${join(import.meta.dirname, '../../../../harness/access/ssh/openssh/master.ts')}'
      await logIn('node', ${JSON.stringify(lab.login())})`,
    )
    const child = spawn(process.execPath, [script], { env: { ...process.env, TMPDIR: temporary }, stdio: 'ignore' })
    onTestFinished(() => void child.kill('SIGKILL'))
    const left = (): string[] => [
      ...spawnSync('pgrep', ['-af', temporary], { encoding: 'utf8' }).stdout.split('\n').slice(0, -1),
      ...readdirSync(temporary),
    ]
    const patiently = { timeout: 20_000 }
    await expect.poll(() => (state === 'logged in' ? lab.node : lab.gate).logins(), patiently).toBe(1)
    expect(left()).not.toEqual([])
    child.kill('SIGKILL')
    await once(child, 'exit')
    await expect.poll(left, patiently).toEqual([])
  })
})

test.each([
  { host: '-oProxyCommand=id' },
  { host: 'a;id' },
  { host: 'a\n' },
  { host: 'a', user: '-v' },
  { host: 'a', user: '$(id)' },
  { host: 'a', jump: 'gate,-v' },
])('%j is not passed to ssh', to => {
  expect(() => hostArguments(to)).toThrow('is not the name of an SSH host or user')
})

test.each([
  ['ssh -W %h:%p gate', 'gate'],
  ['ssh me@gate -q -W "[%h]:%p"', 'me@gate'],
  ['ssh -i key -W %h:%p gate', undefined],
  ['ssh gate', undefined],
  ['nc -X 5 -x proxy:1080 %h %p', undefined],
])('the jump host of `ProxyCommand %s` is %s', (command, hop) => {
  expect(hopOfCommand(command)).toBe(hop)
})
