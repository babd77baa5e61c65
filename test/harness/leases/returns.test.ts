// The guardian and `haywire heal` call a fault healed only once its node is healthy again.
import { expect, test } from 'vitest'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { leftOpen } from '../../../harness/leases/journal.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'

test('a node that stays unhealthy is left in the journal until a later heal sees it', async () => {
  const { journal, history } = runFiles()
  const parts = { journal, history, kinds: faultKinds, access: new MemoryCluster() }
  journal.append({ type: 'away', by: 'harness', nodes: ['primary-node'], withinMs: 0 })
  await new Leases(parts).inject(powerOff('primary-node'))
  const heal = (satisfied: boolean): ReturnType<typeof healRun> =>
    healRun({
      ...parts,
      by: 'heal',
      writer: () => Promise.reject(new Error('there is no workload')),
      health: async () => ({ value: undefined, satisfied, observed: 'it is suspended' }),
    })

  expect(await heal(false)).toEqual({
    healed: [],
    left: [
      'every fault is undone, but the return of primary-node is unconfirmed: it is suspended\n' +
        '  by hand: make the cluster healthy, then run `haywire heal`',
    ],
  })
  expect(leftOpen(journal.read())).toEqual(['the return of primary-node'])
  expect(await heal(true)).toEqual({ healed: ['primary-node is healthy again'], left: [] })
  expect(leftOpen(journal.read())).toEqual([])
})
