// A node's data is deleted only if it is a standby of a healthy cluster. All nodes are folders on this host.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { dryRun } from '../../../../../app/catalogue/dry-run.ts'
import { perSystem } from '../../../../../app/catalogue/per-system.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { scenario } from '../../../../../harness/api/index.ts'
import { wipeNode, wipeNodeKind } from '../../../../../harness/systems/generic/quorum/wipe-node.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { faultKinds } from '../../../../../harness/systems/index.ts'
import { faultContract, type Subject } from '../../../faults/contract.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { runFiles } from '../../../../run-files.ts'
import { pair } from '../pair.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-wipe-'))
const [data, stopped] = [join(folder, 'data'), join(folder, 'stopped')]
afterAll(() => rmSync(folder, { recursive: true }))

const isFirst = 'test $HAYWIRE_NODE = primary-node'

function open(commands: GenericTarget['onNodes'] = {}, more: Partial<GenericTarget> = {}): Subject {
  writeFileSync(data, '')
  const onNodes = {
    holds: isFirst,
    whole: 'true',
    stop: `touch ${stopped}`,
    start: `rm -f ${stopped}`,
    wipe: `rm ${data}`,
    isEmpty: `test ! -e ${data}`,
    ...commands,
  }
  const target = { ...memoryTarget, ...more, onNodes }
  return {
    access: new MemoryCluster({ root: localShell, target }),
    fault: wipeNode('secondary-node', target),
    inForce: async () => existsSync(stopped),
  }
}

faultContract({ title: 'a file', kind: wipeNodeKind, open: async () => open() })

test.each([
  [{ holds: `! ${isFirst}` }, 'it is the primary'],
  [{ holds: 'false' }, '0 other nodes are primary'],
  [{ whole: `! ${isFirst}` }, 'the cluster is not healthy on primary-node'],
  [{ holds: `${isFirst} && test ! -e ${stopped}` }, '0 other nodes are primary'],
  [{ stop: 'false' }, '`stop` on secondary-node exited with 1'],
  [{ isEmpty: 'true' }, 'before the wipe'],
  [{ isEmpty: 'haywire-no-such-command' }, 'exited with 127'],
  [{ wipe: 'true' }, 'still has data'],
])('the data stays and the node runs, case %#', async (commands, why) => {
  const { access, fault } = open(commands)
  await expect(new Leases({ access, ...runFiles(), kinds: faultKinds }).inject(fault)).rejects.toThrow(why)
  expect([existsSync(data), existsSync(stopped)]).toEqual([true, false])
})

test('the standby of one service keeps its data if it is the primary of another', async () => {
  const services = { db: { isPrimary: isFirst, endpoints: [] }, files: { isPrimary: `! ${isFirst}`, endpoints: [] } }
  const { access, fault } = open({}, { services })
  const injected = new Leases({ access, ...runFiles(), kinds: faultKinds }).inject(fault)
  await expect(injected).rejects.toThrow('it is the primary of files')
  expect([existsSync(data), existsSync(stopped)]).toEqual([true, false])
})

test('a scenario cannot wipe unless it needs `wipe`, which requires --destroy', async () => {
  const target = { ...pair, onNodes: { ...pair.onNodes, wipe: 'wipe', isEmpty: 'empty' } }
  const planned = async (needs: 'wipe'[]): Promise<unknown> => {
    const definition = scenario({ title: 'wipe', needs, systems: ['described'] }, async t => {
      await using _ = await t.cluster.inject(t.wipeNode(t.cluster.node('n2')))
    })
    const [wiping] = perSystem(definition, 'wipe')
    if (wiping) await dryRun(target, wiping)
    return wiping?.destroys
  }
  await expect(planned([])).rejects.toThrow("add `needs: ['wipe']`")
  await expect(planned(['wipe'])).resolves.toBe('for a while')
})
