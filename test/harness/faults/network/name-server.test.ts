// A name server that is gone or wrong keeps the contract of faults, in each way that it can fail.
import { afterAll, expect, test } from 'vitest'
import { breakDns, breakDnsKind, type DnsFailure } from '../../../../harness/faults/network/break-dns.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import type { MemoryCluster } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { faultContract } from '../contract.ts'
import { NetworkOfOurOwn } from './network-of-our-own.ts'

const network = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['nft', 'python3']) : 'needs root'
const why = typeof network === 'string' ? network : undefined
afterAll(() => (typeof network === 'string' ? undefined : network.end()))
const access = (): MemoryCluster => {
  if (typeof network === 'string') throw new Error(network)
  return network.access({ nft: true, iptables: false })
}

for (const failure of ['gone', 'wrong address', 'no such name'] satisfies DnsFailure[])
  faultContract({
    ...(why === undefined ? {} : { skip: why }),
    title: failure,
    kind: breakDnsKind,
    open: async () => ({ access: access(), fault: breakDns('primary-node', failure) }),
  })

test.skipIf(why !== undefined)(
  `whichever server the node asks, it takes the wrong answer${why === undefined ? '' : ` (skipped: ${why})`}`,
  async () => {
    const cluster = access()
    await using _wrong = await new Leases({
      access: cluster,
      ...runFiles(),
      kinds: { 'name-server': breakDnsKind },
    }).inject(breakDns('primary-node', 'no such name'))
    // One beyond the network, that of systemd-resolved, and both again by IPv6.
    const { stdout } = await cluster.root('primary-node').run(`python3 - <<'EOF'
import socket
for server in ('10.10.1.1', '127.0.0.53', '3fff:1::1', '::1'):
    asking = socket.socket(socket.AF_INET6 if ':' in server else socket.AF_INET, socket.SOCK_DGRAM)
    asking.settimeout(5)
    asking.connect((server, 53))
    asking.send(b'\\0\\1\\1\\0\\0\\1\\0\\0\\0\\0\\0\\0\\1a\\0\\0\\1\\0\\1')
    print(server, bytearray(asking.recv(512))[3] & 15)
EOF`)
    expect(stdout).toBe('10.10.1.1 3\n127.0.0.53 3\n3fff:1::1 3\n::1 3\n')
  },
)

test('the title says how it fails', () => {
  expect([breakDns('a').title, breakDns('a', 'wrong address').title]).toEqual([
    'DNS queries time out on a',
    'DNS returns a wrong address for every name on a',
  ])
})
