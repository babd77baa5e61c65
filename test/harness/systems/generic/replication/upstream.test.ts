// What `onNodes.replicatesFrom` prints is found in the target file, or reported.
import { expect, test } from 'vitest'
import type { Access } from '../../../../../harness/access.ts'
import { CommandWriter } from '../../../../../harness/systems/generic/records.ts'
import { directionNow } from '../../../../../harness/systems/generic/replication/expectation.ts'
import { upstreamOf } from '../../../../../harness/systems/generic/replication/upstream.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { targetWith } from '../endpoint-target.ts'

const web = "web: 'http://192.0.2.10/'"
const single = targetWith(web)
const [model] = single.nodes
const nodes = [
  { name: 'db-1', addresses: { public: '192.0.2.1', replication: '2001:db8::1' }, host: 'one.example.com' },
  { name: 'db-2', addresses: { public: '127.0.0.1' }, host: '192.0.2.99' },
  { name: 'voter', addresses: { public: '192.0.2.3' }, host: '192.0.2.99', role: 'witness' },
].map(({ host, ...node }) => ({ ...model, ...node, ssh: { ...model?.ssh, host } })) as GenericTarget['nodes']

function accessWith(onNodes: GenericTarget['onNodes']): Access<GenericTarget> {
  const target = { ...single, nodes, onNodes }
  return new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
}

const ask = (replicatesFrom: string) => upstreamOf(accessWith({ replicatesFrom }), 'db-2', untilEnd())

test.each([
  ['DB-1', 'node', 'db-1'],
  ['db-1|5432', 'node', 'db-1'],
  ['one.example.com.', 'node', 'db-1'],
  ['192.0.2.1:6379\r', 'node', 'db-1'],
  ['192.0.2.1/32', 'node', 'db-1'],
  ['2001:db8::1', 'node', 'db-1'],
  ['[2001:db8::1]:5432', 'node', 'db-1'],
  ['localhost', 'node', 'db-2'],
  ['192.0.2.10 5432', 'endpoint', '192.0.2.10'],
  ['192.0.2.11', 'unknown', '192.0.2.11'],
  ['192.0.2.99', 'unknown', '192.0.2.99'],
  ['db-1\ndb-2', 'unknown', 'db-1 db-2'],
  ['\x1b[1m$(exit)', 'unknown', '$(exit)'],
])('%j is the %s %s', async (printed, kind, name) => {
  expect(await ask(`printf %s '${printed}'`)).toEqual({ kind, name })
})

test('no output means no upstream, unless the command fails', async () => {
  expect(await ask('echo')).toEqual({ kind: 'none' })
  expect(await ask('echo other | grep upstream')).toEqual({ kind: 'none' })
  expect(await ask('echo Warning: a password is on the command line >&2; exit 1')).toEqual({ kind: 'none' })
  await expect(ask('echo denied >&2; exit 1')).rejects.toThrow('`replicatesFrom` failed on db-2: exit code 1: denied')
})

test('a witness is not asked for its upstream', async () => {
  const access = accessWith({
    holds: '[ $HAYWIRE_NODE = db-1 ]',
    replicatesFrom: '[ $HAYWIRE_NODE != db-2 ] || echo db-1',
  })
  expect(await directionNow(access, untilEnd())).toEqual({ value: 'db-1', satisfied: true, observed: 'db-1 → db-2' })
})

test("`onNodes.read` lists each data node's own copy, with its duplicates", async () => {
  const access = accessWith({ read: 'echo hw-1 other; [ $HAYWIRE_NODE = db-1 ] || echo hw-1' })
  const writer = new CommandWriter({ ...access.target, onThisHost: { read: 'echo hw-1', folder: '.' } })
  const lists = writer.readers(access).map(async ({ node, read }) => [node, ...(await read('hw-', untilEnd()))])
  expect(await Promise.all(lists)).toEqual([
    ['clients', 'hw-1'],
    ['db-1', 'hw-1'],
    ['db-2', 'hw-1', 'hw-1'],
  ])
})

test.each([
  ['onNodes: { replicatesFrom: x }', 'onNodes.replicatesFrom: needs `onNodes.isPrimary`'],
  ['onNodes: { read: x }', 'onNodes.read: needs `clientCommands.read`'],
  ['limits: { dataLoss: 1s }', 'limits.dataLoss: needs `onNodes.isPrimary`'],
])('%s is refused', (line, mistake) => {
  expect(() => targetWith(web, line)).toThrow(mistake)
})

test('a data loss of 0s is a limit', () => {
  expect(targetWith(web, 'limits: { dataLoss: 0s }').bounds).toEqual({ dataLossMs: 0 })
})

test.each([
  ['192.0.2.10', 'endpoint'],
  ['192.0.2.11', 'unknown'],
])("only the first service's endpoint stands for the primary: %s", async (name, kind) => {
  const target = {
    ...targetWith(`${web}, files: 'http://192.0.2.11/'`),
    nodes,
    onNodes: { replicatesFrom: `echo ${name}` },
    services: { db: { isPrimary: ':', endpoints: [] }, files: { isPrimary: ':', endpoints: ['files'] } },
  }
  const access = new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
  expect(await upstreamOf(access, 'db-2', untilEnd())).toEqual({ kind, name })
})
