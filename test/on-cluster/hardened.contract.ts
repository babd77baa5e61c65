// Haywire works on hardened nodes: iptables under firewalld, an unlisted network, sudo with a password, and noexec.
import { expect, onTestFinished, test } from 'vitest'
import { accessTo } from '../../harness/systems/index.ts'
import { nodes } from './cluster.ts'
import { hardenedTarget } from './hardened-target.ts'

const [node = ''] = nodes

test('the nodes are hardened', async () => {
  const access = accessTo(hardenedTarget)
  onTestFinished(() => access.close())
  const { stdout } = await access
    .root(node)
    .run(
      'echo $SUDO_USER; command -v nft; firewall-cmd --state; findmnt -no TARGET /var; findmnt -no TARGET -O noexec /tmp',
    )
  expect(stdout).toBe('admin\nrunning\n/var\n/tmp\n')
})
