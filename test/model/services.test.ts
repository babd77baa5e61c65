// Whole runs on a cluster with several services. Those with one node follow its health, and so cannot fail over.
import { expect, test } from 'vitest'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { plainCase, type Case } from './case.ts'
import { targetOf } from './rig/target.ts'
import { simulate } from './simulate.ts'

const db = { nodes: ['n1', 'n2', 'n3'], isPrimary: 'model-role', endpoints: [] }
const onlyOn = (node: string): typeof db => ({ nodes: [node], isPrimary: 'model-health', endpoints: [] })

async function run(scenario: string, services: GenericTarget['services'], { limits, ...rest }: Partial<Case> = {}) {
  const given = plainCase(scenario, { ...rest, limits: { outage: 20_000, recoveryWatch: 2000, ...limits } })
  const { onNodes, ...usual } = targetOf(given) as GenericTarget
  const target: GenericTarget = { ...usual, services, onNodes: { ...onNodes, replicatesFrom: undefined } }
  const { results, events, scope } = await simulate(given, { target })
  const [{ verdict, why, checks } = { checks: [] }] = results
  return {
    verdict,
    why,
    failed: checks.flatMap(({ name, outcome }) => (outcome === 'fail' ? name : [])),
    hit: events.flatMap(event => (event.type === 'fault' && event.phase === 'requested' ? event.node : [])),
    notes: scope.caveats.filter(caveat => caveat.includes('did not hit')),
  }
}

test('a power loss fails if the last service cannot fail over', async () => {
  expect(await run('any/primary-power-loss', { db, last: onlyOn('n3') })).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('the primary of last'),
    failed: ['primary-takes-over'],
    hit: ['n1', 'n3'],
  })
})

test('each primary has its turn, and all pass if they keep their roles', async () => {
  expect(await run('any/link-flaps', { db, last: onlyOn('n3') })).toMatchObject({
    verdict: 'pass',
    why: '',
    hit: ['n1', 'n3'],
    notes: [],
  })
})

test('the primary of two services is hit once', async () => {
  const result = await run('any/primary-partitioned', { db, other: db })
  expect(result).toMatchObject({ verdict: 'pass', why: '', notes: [] })
  expect(result.hit.filter(node => node === 'n1')).toHaveLength(1)
})

test('a scenario for the first service names the other', async () => {
  expect(await run('any/switchover', { db, last: onlyOn('n3') })).toMatchObject({
    verdict: 'pass',
    why: '',
    notes: ['any/switchover did not hit the primary of last'],
  })
})

test.each([
  [['n2'], { verdict: 'pass', why: '', hit: ['n3'] }],
  [['n2', 'n3'], { verdict: 'skipped', why: expect.stringContaining('has no standby'), hit: [] }],
])('the loss of a standby spares the primaries %s', async (nodes, expected) => {
  const services = { db, ...Object.fromEntries(nodes.map(node => [node, onlyOn(node)])) }
  expect(await run('any/standby-power-loss', services)).toMatchObject(expected)
})

test.each([
  [{ readGap: 10_000 }, { verdict: 'pass', why: '', hit: ['n2'] }],
  [{}, { verdict: 'skipped', hit: [] }],
])('if services run on every node, another primary is a standby only with a limit: %j', async (limits, expected) => {
  const anywhere = (isPrimary: string) => ({ isPrimary, endpoints: [] })
  const services = {
    db: anywhere('model-role'),
    two: anywhere('model-prefers n2'),
    three: anywhere('model-prefers n3'),
  }
  // These roles fail back.
  expect(await run('any/standby-power-loss', services, { limits, guarantees: [] })).toMatchObject(expected)
})
