// Haywire works on hardened nodes: iptables under firewalld, an unlisted network, sudo with a password, and noexec.
import { expect, onTestFinished, test } from 'vitest'
import { inspectTarget } from '../../app/targets/inspect.ts'
import { isolate, isolateKind } from '../../harness/faults/network/isolate.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { untilEnd } from '../until-end.ts'
import { contractOnCluster, nodes, unreachable } from './cluster.ts'
import { hardenedTarget } from './hardened-target.ts'
import { passwordContract } from './passwords.ts'

const [node = '', peer = ''] = nodes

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

test('`target check` finds that everything works', async () => {
  const findings = await inspectTarget(hardenedTarget, { found: () => undefined, signal: untilEnd() })
  expect(findings.filter(({ works }) => !works)).toEqual([])
})

for (const [title, fault] of [
  ['from its peer, also on the unlisted network', isolate(node, { peers: [peer], direction: 'in' })],
  ['from every network', isolate(node)],
] as const)
  contractOnCluster({ title, kind: isolateKind, fault, keys: hardenedTarget, seen: unreachable('heartbeat') })

passwordContract()
