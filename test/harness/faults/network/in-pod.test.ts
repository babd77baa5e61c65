// A network fault stays with its pod, and never ends unnoticed.
import { expect, test } from 'vitest'
import type { FaultContext, Proof } from '../../../../harness/fault.ts'
import { orInPod } from '../../../../harness/faults/network/in-pod.ts'
import { assumedLinks } from '../../../../harness/faults/network/partition/assumed.ts'
import type { LastingKind } from '../../../../harness/faults/network/partition/ports.ts'
import { asRoot } from '../../../../harness/faults/on-node.ts'
import { addressOf, noAddress } from '../../../../harness/target/target.ts'
import { untilEnd } from '../../../until-end.ts'
import { fakeKubectl, fakePod } from '../../kubernetes/fake-kubectl.ts'

const where = (_: object, node: string, context: FaultContext): Promise<string> => asRoot(node, 'where', context)
const proof = async (...given: Parameters<typeof where>): Promise<Proof> => ({
  proven: true,
  evidence: await where(...given),
})
const kind = orInPod({
  prepare: async (_, node, { access }) => ({ plan: assumedLinks({ peers: ['db-1'] }, node, access.target) }),
  inject: where,
  inForce: proof,
  heal: where,
  proveHealed: proof,
} as LastingKind<object>)

async function prepared(cluster = fakeKubectl()) {
  const shell = (stdout: string) => () => ({ run: async () => ({ code: 0, stdout }) })
  const access = { target: cluster.target, root: shell('beside the member'), podNetwork: shell('in the pod') }
  const context = { access, signal: untilEnd() } as unknown as FaultContext
  return {
    ...cluster,
    fault: [await kind.prepare({}, 'db-0', context), 'db-0', context] as const,
    seen: (address: string) => expect.poll(() => cluster.target.nodes.map(addressOf)).toContain(address),
  }
}

const replaced = (name: string, podIP: string) => fakePod(name, { metadata: { uid: 'new' }, status: { podIP } })

test('a replaced pod has ended the fault, and its replacement is left alone', async () => {
  const { fault, put, on, seen } = await prepared()
  expect(await kind.inject(...fault)).toBe('in the pod')
  put(replaced('db-0', '127.0.0.20'))
  on('get pod/db-0', { json: replaced('db-0', '127.0.0.20') })
  await seen('127.0.0.20')
  const said = 'the pod of db-0 was deleted, which has ended the fault'
  await expect(kind.inject(...fault)).rejects.toThrow(said)
  expect(await kind.inForce(...fault)).toEqual({ proven: false, why: said })
  expect(await kind.heal(...fault)).toBeUndefined()
  expect(await kind.proveHealed(...fault)).toEqual({ proven: true, evidence: said })
})

test('a pod that has only lost its label is not healed, nor is one that the API server cannot show', async () => {
  const { fault, remove, on, seen } = await prepared()
  remove('db-0')
  await seen(noAddress)
  on('get pod/db-0', { json: fakePod('db-0') })
  await expect(kind.heal(...fault)).rejects.toThrow('the pod db-0 no longer matches the selector')
  on('get pod/db-0', { json: fakePod('db-0', { metadata: { deletionTimestamp: '2030-01-01T00:00:00Z' } }) })
  await expect(kind.heal(...fault)).rejects.toThrow('no longer matches')
  on('get pod/db-0', { error: 'Unable to connect to the server' })
  await expect(kind.heal(...fault)).rejects.toThrow('cannot be reached')
  on('get pod/db-0', { error: 'Error from server (NotFound)' })
  expect(await kind.proveHealed(...fault)).toMatchObject({ proven: true })
})

test('only a new address of a blocked peer ends the partition', async () => {
  const { fault, put, remove, seen } = await prepared()
  remove('db-1')
  put(replaced('db-2', '127.0.0.22'))
  await seen('127.0.0.22')
  expect(await kind.inForce(...fault)).toEqual({ proven: true, evidence: 'in the pod' })
  put(replaced('db-1', '127.0.0.21'))
  await seen('127.0.0.21')
  const why = 'db-1 has the new address 127.0.0.21, which no rule names'
  expect(await kind.inForce(...fault)).toEqual({ proven: false, why })
})

test("a pod on its worker's network is refused", async () => {
  const cluster = fakeKubectl([fakePod('db-0', { spec: { hostNetwork: true } })])
  await expect(prepared(cluster)).rejects.toThrow('has hostNetwork')
})
