// Nodes without a root shell are cut off where they are plugged in, by commands of the user's own.
import { afterAll, expect, test } from 'vitest'
import type { FaultContext } from '../../../../../harness/fault.ts'
import { everyPartition } from '../../../../../harness/faults/network/every-partition.ts'
import { isolate, isolateKind, type IsolateOptions } from '../../../../../harness/faults/network/isolate.ts'
import { linkDown, linkDownKind } from '../../../../../harness/faults/network/link-down.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { faultContract, type ContractOptions } from '../../contract.ts'
import { NetworkOfOurOwn } from '../network-of-our-own.ts'

const node = 'primary-node'

const network = process.getuid?.() === 0 ? NetworkOfOurOwn.make([]) : 'needs root'
afterAll(() => (typeof network === 'string' ? undefined : network.end()))
const cutting = (
  fault: Awaited<ReturnType<ContractOptions['open']>>['fault'],
): Pick<ContractOptions, 'open' | 'skip'> => {
  if (typeof network === 'string') return { skip: network, open: () => Promise.reject(new Error(network)) }
  const access = network.access({ root: false })
  const inForce = async (): Promise<boolean> => (await access.knock(node, { address: '10.10.1.5' })) === 'silent'
  return { open: async () => ({ access, fault, inForce }) }
}
faultContract({
  title: 'by two networks that share a port',
  kind: isolateKind,
  ...cutting(isolate(node, { from: ['public', 'public6'] })),
})
faultContract({ title: 'by its port', kind: linkDownKind, ...cutting(linkDown(node, 'public')) })

const { root: _, ...withoutRoot } = memoryTarget.nodes[0] ?? {}
const target = {
  ...memoryTarget,
  nodes: [withoutRoot, memoryTarget.nodes[1]],
  network: { driver: 'commands', status: 'echo up', cut: 'echo port 7 is busy', mend: 'true' },
}
const context = (more = {}): FaultContext => ({
  access: new MemoryCluster({
    target: { ...target, network: { ...target.network, ...more } },
    // One that never does what it was told is waited for.
    portsSettleWithin: '1s',
  }),
  lease: 'a1b2',
  deadlineMs: 60_000,
  signal: AbortSignal.timeout(60_000),
  armed: () => undefined,
})

test('a port that says yes and does nothing, and one that is cut already, are told', async () => {
  const { parameters } = isolate(node, { from: ['heartbeat'] })
  const found = await isolateKind.prepare(parameters, node, context())
  expect(found).toEqual({
    ...parameters,
    ports: [{ network: 'heartbeat', address: '192.168.1.4', answered: true }],
  })
  await expect(isolateKind.inject(found, node, context())).rejects.toThrow(
    'the network command for primary-node on heartbeat succeeded and printed "port 7 is busy" (echo port 7 is busy), but not within 1s: it is cut',
  )
  await expect(isolateKind.prepare(parameters, node, context({ status: 'echo cut' }))).rejects.toThrow(
    'primary-node is already cut off from the network heartbeat before the fault',
  )
})

test('a port that says that it is cut while the node still answers proves nothing', async () => {
  const { parameters } = isolate(node, { from: ['heartbeat'] })
  const found = await isolateKind.prepare(parameters, node, context())
  expect(await isolateKind.inForce(found, node, context({ status: 'echo vnet0 down' }))).toEqual({
    proven: false,
    why: 'heartbeat is reported down, and 192.168.1.4 answers',
  })
})

test.each([{ direction: 'out' }, { manner: 'reject' }, { peers: ['secondary-node'] }] as IsolateOptions[])(
  'a port cannot do %o',
  async options => {
    await expect(isolateKind.prepare(isolate(node, options).parameters, node, context())).rejects.toThrow(
      'a switch port can only drop all traffic: a one-way, single-peer or rejecting partition needs nft or iptables and a root shell',
    )
    expect(Object.keys(everyPartition({ target }, ['heartbeat']))).toEqual(['dropped, both directions'])
  },
)
