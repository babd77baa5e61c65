// A cluster that may lose one node at a time is never without all of its servers, or most of them.
import { expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { refusedBy } from '../../../app/catalogue/dry-run.ts'
import { twinOf } from '../../../app/targets/twins.ts'

const scenarios = await catalogue()

async function refused(id, more) {
  const scenario = scenarios.find(scenario => scenario.id === id)
  return refusedBy({ ...twinOf(scenario.system).described(), name: 'lab', ...more }, scenario)
}

const only =
  'the target lab may lose only one node at a time (`blastRadius: full-outage` allows more), and this scenario'

test.each([
  ['ssm/power-loss-of-the-active', undefined],
  ['ssm/isolation-of-the-active', undefined],
  ['zstack/power-loss-of-the-vms-node', undefined],
  ['ssm/power-loss-of-both', `${only} breaks primary-node and secondary-node at once`],
  ['ssm/planned-stop-of-both', `${only} breaks secondary-node and primary-node at once`],
  ['ssm/switch-outage', `${only} breaks primary-node and secondary-node at once`],
  ['zstack/two-nodes-lost', `${only} breaks nfs-2 and nfs-3 at once`],
  ['ssm/teardown', `${only} destroys the cluster`],
])('%s', async (id, why) => {
  expect(await refused(id, { mayLose: 'one node' })).toBe(why)
  expect(await refused(id, { mayLose: 'the service' })).toBeUndefined()
  expect(await refused(id, {})).toBeUndefined()
})

test('the only node is the service, and what is broken around the nodes is none', async () => {
  const target = twinOf('ssm').described()
  const breaking = (node, parameters) => ({
    id: 'ssm/own',
    needs: [],
    body: async ({ cluster }) => void (await cluster.inject({ kind: 'power-off', node, parameters, title: '' })),
  })
  const [first] = target.nodes
  const alone = { ...target, name: 'lab', mayLose: 'one node', nodes: [first] }
  expect(await refusedBy(alone, breaking(first.name, {}))).toBe(`${only} breaks primary-node, the only node`)
  expect(
    await refusedBy(
      { ...target, mayLose: 'one node' },
      scenarios.find(({ id }) => id === 'ssm/failover-during-synchronization'),
    ),
  ).toBeUndefined()
})
