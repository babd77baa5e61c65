// With real sshd, sudo and pam_faillock, a wrong password costs one failure, and secrets stay out of sudo's log.
import { expect, onTestFinished, test, vi } from 'vitest'
import { inspectTarget } from '../../app/targets/inspect.ts'
import { runFor } from '../../harness/own-commands.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { ssh as sshSchema } from '../../harness/target/schema/ssh.ts'
import type { Target } from '../../harness/target/target.ts'
import { output } from '../harness/faults/sandbox.ts'
import { untilEnd } from '../until-end.ts'
import { nodes, target } from './cluster.ts'
import { hardenedTarget } from './hardened-target.ts'

const password = 'env:HARDENED_SUDO_PASSWORD'
const [node = ''] = nodes
/** An sshd that takes the password by both methods, as many do. */
const port = 2222
// pam_loginuid fails in a container.
const startSshd = `sed -i /pam_loginuid/d /etc/pam.d/sshd
/usr/sbin/sshd -p ${port} -o PidFile=/run/passwords.pid -o UsePAM=yes -o PasswordAuthentication=yes \\
  -o KbdInteractiveAuthentication=yes && iptables -w -I INPUT -p tcp --dport ${port} -j ACCEPT`
const stopSshd = `kill $(cat /run/passwords.pid); iptables -w -D INPUT -p tcp --dport ${port} -j ACCEPT`

export function passwordContract(): void {
  test('a wrong password for sudo is one failure on one node', async () => {
    expect(await failuresAfterMistyping(hardenedTarget)).toBe(1)
    expect(await onEach(hardenedTarget, 'id -u')).toEqual(['0', '0'])
  })

  test.each([
    ['the built-in client', {}],
    ['OpenSSH', { config: '/dev/null' }],
  ])('a wrong password for SSH is one failure on one node, with %s', async (_, keys) => {
    await onEach(target, startSshd)
    onTestFinished(async () => void (await onEach(target, stopSshd)))
    const byPassword = {
      ...hardenedTarget,
      nodes: hardenedTarget.nodes.map(({ ssh: byKey, ...rest }) => {
        const ssh = sshSchema.parse({
          host: byKey?.host,
          hostKey: byKey?.hostKey,
          port,
          user: 'admin',
          password,
          ...keys,
        })
        return { ...rest, ssh, root: { ...ssh, sudo: true as const } }
      }),
    }
    expect(await failuresAfterMistyping(byPassword)).toBe(1)
    expect(await onEach(byPassword, 'id -u')).toEqual(['0', '0'])
  })

  test('commands get `onNodes.env` through sudo, which does not log it', async () => {
    const withEnv = { ...hardenedTarget, onNodes: { env: { GIVEN: { secret: password } } } }
    const access = accessTo(withEnv)
    onTestFinished(() => access.close())
    // The second command gets its own session.
    const run = (): Promise<string> => runFor(node, 'start', 'echo $GIVEN $LC_ALL', { access, signal: untilEnd() })
    expect(await Promise.all([run(), run()])).toEqual(['correct-horse', 'correct-horse'])
    const [log] = await onEach(target, 'journalctl --sync; journalctl -at sudo')
    expect(log).toContain('GIVEN')
    expect(log).not.toContain('correct-horse')
  })
}

async function failuresAfterMistyping(mistyped: Target): Promise<number> {
  await onEach(target, 'faillock --user admin --reset')
  vi.stubEnv('HARDENED_SUDO_PASSWORD', 'correct-house')
  await inspectTarget(mistyped, { found: () => undefined, signal: untilEnd() }).finally(() => vi.unstubAllEnvs())
  // A sudo that is still ending could add a failure.
  const lists = await onEach(target, 'timeout 5 pidwait -x sudo; faillock --user admin')
  return lists.join('\n').match(/ V$/gm)?.length ?? 0
}

async function onEach(reached: Target, command: string): Promise<string[]> {
  const access = accessTo(reached)
  await using _access = { [Symbol.asyncDispose]: () => access.close() }
  return await Promise.all(nodes.map(name => output(access.root(name), command)))
}
