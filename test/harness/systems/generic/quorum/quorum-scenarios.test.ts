// What the scenarios that lose several nodes do and expect, on clusters of different shapes.
import { expect, test } from 'vitest'
import { chooseScenarios } from '../../../../../app/catalogue/catalogue.ts'
import { chooseFor } from '../../../../../app/catalogue/choose.ts'
import { dryRun, refusedBy } from '../../../../../app/catalogue/dry-run.ts'
import { genericTargetSchema } from '../../../../../harness/systems/generic/target-schema.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import type { ScenarioContext } from '../../../../../harness/scenario/context.ts'
import switchover from '../../../../../scenarios/any/switchover.ts'
import { clusterOf, pair } from '../pair.ts'

const scenarioOf = async (name: string) => (await chooseScenarios([`any/${name}`], 'described'))[0]

/** `-n1` breaks a node, `+n1` heals it, and `(n2 or n3)` must serve. */
async function plan(name: string, target: GenericTarget): Promise<string> {
  const steps: string[] = []
  await dryRun(target, await scenarioOf(name), step => {
    if ('fault' in step && step.fault.kind !== 'unheard-node')
      steps.push(`${step.does === 'fault' ? '-' : '+'}${step.fault.node}`)
    if (step.does === 'expect' && step.check === 'service-is-held') steps.push(`(${step.expected})`)
  })
  return steps.slice(1).join(' ')
}

test('of three nodes, the survivor need not serve, and service returns before the last node does', async () => {
  expect(await plan('two-node-failure', clusterOf('a', 'a', 'a'))).toBe(
    '-n1 -n2 +n2 (n2 or n3) +n1 -n1 (n2 or n3) -n2 +n2 (n2 or n3) +n1 -n3 -n2 +n2 (n1 or n2) +n3',
  )
})

test('a cluster that waits for all members must serve with a majority only if it lost the nodes in turn', async () => {
  expect(await plan('two-node-failure', { ...clusterOf(...'aaa'), quorumReturnsWith: 'all-members' })).toBe(
    '-n1 -n2 +n2 +n1 -n1 (n2 or n3) -n2 +n2 (n2 or n3) +n1 -n3 -n2 +n2 +n3',
  )
})

test.each(['isolation-after-a-loss', 'primary-in-minority'])(
  'in %s, an active-active cluster gets the time to notice the partition once',
  async name => {
    const waits: unknown[] = []
    await dryRun({ ...clusterOf(...'aaa'), activeActive: true }, await scenarioOf(name), step => {
      if (step.does === 'step' && step.title === 'give the other nodes 30s to notice') waits.push(step)
    })
    expect(waits).toHaveLength(1)
  },
)

test('the survivors must serve if they are a majority, or if the cluster needs none', async () => {
  expect(await plan('two-node-failure', clusterOf(...'aaaaa'))).toMatch(/^-n1 -n2 \(n3 or n4 or n5\) \+n2/)
  const withoutQuorum: GenericTarget = { ...clusterOf(...'aaa'), promises: ['last-node-serves'] }
  expect(await plan('two-node-failure', withoutQuorum)).toMatch(/^-n1 -n2 \(n3\) \+n2/)
})

test.each([
  ['primary-in-minority', 'aaaaa', '-n1 -n2 (n3 or n4 or n5) (n3 or n4 or n5) +n1 +n2'],
  ['primary-in-minority', 'aaaa', '-n1 (n2 or n3 or n4) (n2 or n3 or n4) +n1'],
  ['site-partition', 'aab', '-n3 (n1 or n2) +n3 (n1 or n2 or n3)'],
  ['site-partition', 'aabb', '-n1 -n2 +n1 +n2 (n1 or n2 or n3 or n4)'],
  ['site-loss', 'aab', '-n1 -n2 +n1 +n2 (n1 or n2 or n3) -n3 (n1 or n2) +n3 (n1 or n2 or n3)'],
])('%s with the sites %s', async (name, sites, expected) => {
  expect(await plan(name, clusterOf(...sites))).toBe(expected)
})

test.each([
  ['two-node-failure', pair, 'no third node'],
  ['two-node-failure', { ...clusterOf(...'aaa'), promises: [] }, '`no-primary-without-quorum` or `last-node-serves`'],
  ['two-node-failure', { ...clusterOf(...'aaa'), mayLose: 'one node' }, 'breaks n1 and n2 at once'],
  ['primary-in-minority', { ...clusterOf(...'aaaaa'), mayLose: 'one node' }, 'breaks n1 and n2 at once'],
  ['site-loss', clusterOf(...'aaa'), 'no second site'],
  ['rejoin-with-empty-disk', pair, '`onNodes.wipe`'],
])('%s is skipped, case %#', async (name, target, why) => {
  expect(await refusedBy(target, await scenarioOf(name))).toContain(why)
})

test('a real cluster is wiped only with --destroy', async () => {
  const id = 'any/rejoin-with-empty-disk'
  const real = { system: 'described', real: { name: 'lab' } }
  await expect(chooseFor([id], real, {})).rejects.toThrow("deletes a standby's data: to run it on lab, add --destroy")
  expect((await chooseFor([], real, {})).map(scenario => scenario.id)).not.toContain(id)
  expect(await chooseFor([id], real, { destroy: true })).toMatchObject([{ id }])
})

test.each([
  [{ onNodes: { ...pair.onNodes, wipe: 'wipe' } }, 'needs `onNodes.isEmpty`'],
  [{ promises: ['minority-holds-nothing', 'last-node-serves'] }, 'contradicts'],
  [{ promises: ['quorum-shrinks'] }, 'needs `no-primary-without-quorum`'],
  [{ promises: [], quorumReturnsWith: 'all-members' }, 'needs `no-primary-without-quorum`'],
])('a target with %j is refused', (keys, why) => {
  expect(() => genericTargetSchema.parse({ ...pair, ...keys })).toThrow(why)
})

const trio = clusterOf(...'aaa')

test.each(['site-partition', 'site-loss', 'primary-in-minority', 'two-node-failure'])(
  '%s checks that the old primary is fenced first',
  async name => expect((await scenarioOf(name))?.promises).toContain('fenced-before-takeover'),
)

test('a witness is no candidate for a switchover', async () => {
  const nodes = pair.nodes.map((node, index) => (index === 0 ? node : { ...node, role: 'witness' as const }))
  const target: GenericTarget = { ...pair, nodes, faults: { switchover: { do: ':' } } }
  expect(await refusedBy(target, await scenarioOf('switchover'))).toContain('no standby')
})

/** The nodes that a scenario hits, if n1 is always the primary. */
async function hitBy(definition: typeof switchover, keys: Partial<GenericTarget>): Promise<string[]> {
  const { nodes } = trio
  const hit: string[] = []
  const nothing = async (): Promise<void> => undefined
  const inject = async ({ node }: { node: string }) => {
    hit.push(node)
    return { heal: nothing, [Symbol.asyncDispose]: nothing }
  }
  await definition.body({
    cluster: { target: { ...trio, ...keys }, nodes, dataNodes: nodes, inject },
    primary: async () => nodes[0],
    stage: nothing,
    expectHealthy: nothing,
    expectServed: nothing,
  } as unknown as ScenarioContext)
  return hit
}

test('after an automatic failback, the primary does not hand its role to itself', async () => {
  expect(await hitBy(switchover, { faults: { switchover: { do: ':' } } })).toEqual(['n1'])
})

test.each([
  ['two-node-failure', 'aaaa', /^-n1 -n2 \(n3\) \+n2/],
  ['two-node-failure', 'aaa', / -n3 -n2 \+n2 \+n3$/],
  ['rolling-reboot', 'aaa', /^-n2 \(n1\) \+n2 -n3 \+n3 -n1 \(n2\) \+n1$/],
  ['site-partition', 'aaabb', /^-n1 -n2 -n3 \(n4\) /],
])('%s with the sites %s, if only the last node votes', async (name, sites, expected) => {
  const target = clusterOf(...sites)
  const nodes = target.nodes.with(-1, { ...target.nodes.at(-1)!, role: 'witness' })
  expect(await plan(name, { ...target, nodes, voters: 'witnesses' })).toMatch(expected)
})
