// Each shard has its own primary, standbys and majority, and none is left out silently.
import { describe, expect, test } from 'vitest'
import { catalogue } from '../../../../../app/catalogue/catalogue.ts'
import { eventsOf } from '../../../../../app/catalogue/dry-run.ts'
import { loadTestPlan } from '../../../../../app/catalogue/test-plan/load.ts'
import type { Access } from '../../../../../harness/access.ts'
import type { ScenarioView } from '../../../../../harness/check.ts'
import { timelineOf } from '../../../../../harness/checks/analysis/phases.ts'
import { Cluster } from '../../../../../harness/cluster.ts'
import { effectOf } from '../../../../../harness/fault.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { displayId } from '../../../../../harness/history/stored-ids.ts'
import type { Scenario } from '../../../../../harness/scenario/scenario.ts'
import { RehearsedStory } from '../../../../../harness/scenario/steps/dry-run.ts'
import { neverPrimary } from '../../../../../harness/systems/across-scenarios.ts'
import { rehearsedLoad } from '../../../../../harness/systems/contract/system.ts'
import { GenericDriver } from '../../../../../harness/systems/generic/expectations.ts'
import { wordFrom } from '../../../../../harness/systems/generic/on-nodes.ts'
import { mustServe } from '../../../../../harness/systems/generic/quorum/must-serve.ts'
import { statusCommandsOn } from '../../../../../harness/systems/generic/sampler/commands.ts'
import type { Status } from '../../../../../harness/systems/generic/sampler/status.ts'
import { generic } from '../../../../../harness/systems/generic/system.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { sparedPrimaries } from '../../../../../harness/systems/generic/topology/spared-primaries.ts'
import { noStandby, whyNoStandby } from '../../../../../harness/systems/generic/topology/standbys.ts'
import { faultKinds } from '../../../../../harness/systems/index.ts'
import { caseWith } from '../../../../app/catalogue/test-plan/plans.ts'
import { untilEnd } from '../../../../until-end.ts'
import { fault, heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { endpoint, viewOf } from '../literal.ts'
import { shardsWith } from './sharded.ts'

const three = shardsWith(3)

async function outlineOf(scenario: Scenario | undefined, target = three): Promise<string> {
  const parts = (await eventsOf(target, scenario!)).flatMap(event => {
    if (event.does === 'fault' && effectOf(event.fault, faultKinds, target) !== 'unharmed')
      return `hit ${event.fault.node}`
    if (event.does !== 'expect' || event.expected === 'one node') return []
    const check = displayId('check', event.check)
    if (check === 'no-needless-failover') return `stays ${event.expected}`
    return check === 'primary-takes-over' ? event.expected : []
  })
  return parts.join(', ')
}

async function builtIn(id: string): Promise<Scenario | undefined> {
  return (await catalogue()).find(one => displayId('scenario', one.id) === id && one.system === 'described')
}

test('each of sixteen shards has a turn, and costs its nodes one command', async () => {
  const target = shardsWith(16)
  const outline = await outlineOf(await builtIn('any/primary-power-loss'), target)
  expect(outline).toBe(Array.from('abcdefghijklmnop', name => `hit ${name}1, ${name}2`).join(', '))
  const keys = ['p2', 'pool'].map(node => statusCommandsOn(target, node).map(({ key }) => key))
  expect(keys).toEqual([['services.p.isPrimary'], []])
})

test.each([
  ['any/standby-power-loss', 'hit a2, a1, stays a1'],
  ['any/switchover', 'a1, hit a1, a2, hit a2, a1'],
  ['any/primary-in-minority', 'a1, hit a1, a2, a2, b1, hit b1, b2, b2, c1, hit c1, c2, c2'],
])('%s stays within a shard', async (id, outline) => {
  expect(await outlineOf(await builtIn(id))).toBe(outline)
})

test.each([
  [['a1', 'b2'], true],
  [['a1', 'a2'], false],
])('without %s, the others must serve: %s', (lost, must) => {
  const others = three.nodes.filter(({ name }) => !lost.includes(name))
  expect(mustServe(others, three)).toBe(must)
})

describe('with services on the same nodes', () => {
  const nodes = ['a1', 'a2', 'pool']
  const service = { isPrimary: './primary', endpoints: ['web'] }
  const target = shardsWith(1, { onNodes: {}, services: { one: service, two: service, three: service } })

  /** `primaries` are those of the three services. */
  function statusWith(primaries: string[]): Status {
    const role: Status['role'] = async node => {
      const results = primaries.map(primary => ({ code: Number(primary !== node), stdout: '', stderr: '' }))
      return wordFrom(target, node, results)
    }
    return { role, word: role, upstream: async () => ({ kind: 'none' }), afterFault: () => false }
  }

  function driverWith(...primaries: string[]): GenericDriver {
    const story = Object.assign(new RehearsedStory('any/test', () => undefined), { dryRun: false })
    const cluster = new Cluster(target, { target } as Access<GenericTarget>, undefined as never)
    return new GenericDriver({ cluster, story, workload: rehearsedLoad, status: statusWith(primaries) })
  }

  test('a node has one turn for all of its services', async () => {
    const driver = driverWith('a2', 'a1', 'a2')
    const turns: string[] = []
    await driver.forEachPrimary(async () => void turns.push((await driver.primary()).name))
    expect(turns).toEqual(['a2', 'a1'])
  })

  test('a standby is primary of nothing', async () => {
    const driver = driverWith('a1', 'a2', 'a1')
    expect((await driver.standbyOf(await driver.primary())).name).toBe('pool')
    expect(await whyNoStandby(target, statusWith(['a1', 'a2', 'a1']), untilEnd())).toBeUndefined()
    expect(await whyNoStandby(target, statusWith(nodes), untilEnd())).toBe(noStandby)
  })

  test("another service's primary never stands in for a standby whose data is deleted", async () => {
    const services = Object.entries(target.services ?? {}).map(([name, one]) => [name, { ...one, nodes: undefined }])
    const anywhere = { ...target, services: Object.fromEntries(services), bounds: { readGapMs: 5000 } }
    const everyNode = { ...anywhere, nodes: target.nodes.filter(({ name }) => nodes.includes(name)) }
    expect(await whyNoStandby(everyNode, statusWith(nodes), untilEnd())).toBeUndefined()
    expect(await whyNoStandby(everyNode, statusWith(nodes), untilEnd(), true)).toBe(noStandby)
  })
})

describe('a history in which the primary of c is partitioned from 10 s to 40 s', () => {
  function historyWith({ stepsDown, takesOver }: Record<'stepsDown' | 'takesOver', number>): ScenarioView {
    const isPrimary = (node: string, seconds: number): boolean =>
      node === 'c1' ? seconds < stepsDown : node === 'c2' ? seconds > takesOver : node.endsWith('1')
    const roles = three.nodes.flatMap(({ name: node }) =>
      ['flight', 'word'].flatMap((probe): HistoryEvent[] =>
        sampleSeries(0, 60, 250, seconds => {
          const result = { code: Number(!isPrimary(node, seconds)), stdout: '', stderr: '' }
          const { failures: _, ...word } = wordFrom(three, node, [result])
          return sample(seconds, probe, word, { node, tookMs: 5 })
        }),
      ),
    )
    const cut = [...fault(10, 'cut', 'isolate', 'c1'), ...heal(40, 'cut', 'isolate', 'c1')]
    const { run, ...view } = viewOf([], cut, roles, endpoint(0, 60))
    const { services } = generic.noted?.(three) ?? {}
    return { ...view, run: run && { ...run, target: { ...run.target, nodes: three.nodes, services } } }
  }
  const correct = historyWith({ stepsDown: 15, takesOver: 20 })

  test.each(['one-holder-at-a-time', 'gives-up-before-takeover', 'minority-holds-nothing', 'no-automatic-failback'])(
    '%s passes',
    name =>
      expect(generic.checks.find(check => check.name === name)?.judge(correct)).toMatchObject({ verdict: 'pass' }),
  )

  test('a primary that never steps down fails, and its shard is named', () => {
    const check = generic.checks.find(({ name }) => name === 'minority-holds-nothing')
    const view = historyWith({ stepsDown: 41, takesOver: 20 })
    expect(check?.judge({ ...view, bounds: { ...view.bounds, giveUpMs: 10_000 } })).toMatchObject({
      verdict: 'fail',
      why: expect.stringMatching(/^service c: /),
    })
  })

  test('the cluster has failed over only once that shard has', () => {
    const failedOver = (view: ScenarioView): number => Math.floor(timelineOf(view).episodes[0]!.failedOver / 1000)
    expect([correct, historyWith({ stepsDown: 15, takesOver: 99 })].map(failedOver)).toEqual([20, Infinity])
  })

  test('the scope names the other primaries, and the standbys that never took over', () => {
    expect(sparedPrimaries(correct)).toEqual(['the run did not hit the primaries of a and b'])
    expect(neverPrimary(correct)).toEqual(['a2', 'b2'])
  })
})

describe('a test plan', () => {
  test.each([
    ['fault: power-off, on: primary of c', 'hit c1, c2'],
    ['fault: power-off, on: The Primary of C', 'hit c1, c2'],
    ['fault: power-off, on: the standby of b', 'hit b2, stays b1, b1'],
    ['fault: power-off, on: standby of a', 'hit a2, stays a1, a1'],
    ['fault: power-off, on: b1', 'hit b1, b2'],
    ['fault: power-off, on: [primary of b, primary of c]', 'hit b1, hit c1, b2'],
    ['fault: power-off, on: [primary of b, standby of b]', 'hit b1, hit b2'],
    ['fault: switchover, on: primary of b', 'hit b1, b2'],
  ])('%s', async (step, outline) => {
    const [scenario] = await loadTestPlan(caseWith(step), three)
    expect((await outlineOf(scenario)).replaceAll(/(, )?\w+ or \w+(, )?/g, '')).toBe(outline)
  })

  test.each([
    ['fault: power-off, on: standby', three, 'several services, so name one, as in `on: standby of a`'],
    ['do: { command: ./flush, expect: done }', three, 'as in `on: primary of a`'],
    ['fault: power-off, on: primary of d', three, 'unknown service "d"'],
    [
      'do: ./x, on: primary of b, undo: { command: ./y, on: primary }; check: { command: ./z }',
      three,
      'can follow only the primary of a',
    ],
    ['check: { command: ./x }, on: primary of a', shardsWith(1, { services: undefined }), 'has no `services`'],
  ])('%s is refused', async (step, target, why) => {
    await expect(loadTestPlan(caseWith(step), target)).rejects.toThrow(why)
  })

  test('may name a shard before the shards are read', async () => {
    const target = shardsWith(3, { services: undefined, onNodes: { isPrimary: './primary', shard: './shard' } })
    const [scenario] = await loadTestPlan(caseWith('fault: power-off, on: primary of shard-3'), target)
    expect(scenario?.disruption).toMatchObject({ failure: 'node-loss', affects: 'primary' })
  })
})
