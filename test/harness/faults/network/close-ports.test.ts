// Closed ports between nodes keep the contract of faults, and nothing else is closed.
import { afterAll, expect, test } from 'vitest'
import { closePorts, closePortsKind } from '../../../../harness/faults/network/close-ports.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import type { MemoryCluster } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { faultContract } from '../contract.ts'
import { NetworkOfOurOwn } from './network-of-our-own.ts'

const node = 'primary-node'
const network = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['nft']) : 'needs root'
const why = typeof network === 'string' ? network : undefined
afterAll(() => (typeof network === 'string' ? undefined : network.end()))
const access = (): MemoryCluster => {
  if (typeof network === 'string') throw new Error(network)
  return network.access({ nft: true, iptables: false })
}
const fault = closePorts(node, ['tcp 4372', 'udp 1719'])

faultContract({
  ...(why === undefined ? {} : { skip: why }),
  title: 'by nft, two ports',
  kind: closePortsKind,
  open: async () => ({ access: access(), fault }),
})

test('the title says what is closed', () => {
  expect(fault.title).toBe('close tcp 4372 and udp 1719 between primary-node and the other nodes')
})

test.skipIf(why !== undefined)(
  `other ports answer, and clients reach the closed ones${why === undefined ? '' : ` (skipped: ${why})`}`,
  async () => {
    const cluster = access()
    const own = cluster.target.nodes.find(({ name }) => name === node)?.addresses.public ?? ''
    // Nobody listens there: a refusal comes at once, silence until the time is up.
    const code = async (from: string, port: number): Promise<number | null> =>
      (await cluster.root(from).run(`timeout 1 bash --norc -c 'echo > /dev/tcp/${own}/${port}'`)).code
    const observe = async (): Promise<unknown> => ({
      peer: [await code('secondary-node', 4372), await code('secondary-node', 4371)],
      client: await code('harness', 4372),
    })
    expect(await observe()).toEqual({ peer: [1, 1], client: 1 })
    await using _closed = await new Leases({
      access: cluster,
      ...runFiles(),
      kinds: { 'close-ports': closePortsKind },
    }).inject(fault)
    expect(await observe()).toEqual({ peer: [124, 1], client: 1 })
  },
)
