// A partition by iptables proves nothing once another program's rules let packets get around it.
import { describe, expect, onTestFinished, test } from 'vitest'
import { isolate, isolateKind } from '../../../../../harness/faults/network/isolate.ts'
import { NotProven, type Lease } from '../../../../../harness/leases/lease.ts'
import type { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { NetworkOfOurOwn } from '../network-of-our-own.ts'
import { inject, output } from '../../sandbox.ts'

const node = 'primary-node'

const trial = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['iptables']) : 'needs root'
const skipped = typeof trial === 'string' ? ` (skipped: ${trial})` : ''
if (typeof trial !== 'string') trial.end()

async function partitionThen(commands: string): Promise<{ access: MemoryCluster; lease: Lease }> {
  const network = NetworkOfOurOwn.make([])
  if (typeof network === 'string') throw new Error(network)
  onTestFinished(() => network.end())
  const access = network.access({ nft: false, iptables: true })
  const lease = await inject(access, isolateKind, isolate(node, { peers: ['secondary-node'] }))
  await output(access.root(node), `set -e\n${commands}`)
  return { access, lease }
}

describe.skipIf(skipped)(`a partition by iptables${skipped}`, () => {
  test.each([
    ['iptables -I INPUT -p 112 -j ACCEPT', /iptables: the rule `-A INPUT -p (112|vrrp) -j ACCEPT` was put above/],
    ['ip6tables -I OUTPUT -j RETURN', /ip6tables: the rule `-A OUTPUT -j RETURN`/],
    ['iptables -N a; iptables -I INPUT -g a', /`-A INPUT -g a`/],
    [
      'iptables -N a; iptables -N b; iptables -A a -j b; iptables -A b -j ACCEPT; iptables -I FORWARD -j a',
      /`-A FORWARD -j a`/,
    ],
    ['iptables -F; iptables -X', /iptables: Haywire's rules are gone from INPUT/],
  ])('is inconclusive, and healed, after %s', async (commands, why) => {
    const { access, lease } = await partitionThen(commands)
    const context = { access, lease: lease.id, deadlineMs: 60_000, signal: untilEnd(), armed: () => undefined }
    expect(await isolateKind.prove(lease.fault.parameters as never, node, context)).toEqual({
      proven: false,
      why: expect.stringMatching(why),
    })
    const healing = lease.heal()
    await expect(healing).rejects.toThrow(NotProven)
    await expect(healing).rejects.toThrow(why)
    expect(await output(access.root(node), 'iptables -S; ip6tables -S')).not.toContain('HAYWIRE')
  })

  test('holds below a ban list and another partition, and above a rule that accepts', async () => {
    const { access, lease } = await partitionThen(`iptables -N f2b-sshd
iptables -A f2b-sshd -s 192.0.2.1 -j REJECT; iptables -A f2b-sshd -s 192.0.2.2 -j DROP; iptables -A f2b-sshd -j RETURN
iptables -I INPUT -p tcp --dport 22 -j f2b-sshd
iptables -I INPUT -m comment --comment 'not "a" -j ACCEPT rule'
iptables -A INPUT -j ACCEPT`)
    await using _other = await inject(access, isolateKind, isolate(node))
    await expect(lease.heal()).resolves.toBeUndefined()
  })
})
