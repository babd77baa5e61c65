// Which checks and limits each disruption gets on each system. A change to the snapshot changes verdicts.
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { isForAny, perSystem } from '../../../app/catalogue/per-system.ts'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { twinOf } from '../../../app/targets/twins.ts'
import { disruptionValues } from '../../../harness/scenario/disruption.ts'
import { knownNeeds } from '../../../harness/target/needs.ts'
import { limitsFor, type Scenario } from '../../../harness/scenario/scenario.ts'
import { scenario, type ScenarioOptions } from '../../../harness/api/index.ts'
import { targetReadings, systems } from '../../../harness/systems/index.ts'
import { befallings, type AnyCluster, type AnyScenario } from '../../../harness/compat/released-names.ts'
import { diskIsFull, guardGivesUp } from '../../../harness/systems/ssm/expected-lines.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { releasedChecks } from '../../harness/checks/released-checks.ts'
import { inapplicableOn, unseenOn } from '../../../app/catalogue/capabilities.ts'

const shippedForAny = (await catalogue()).filter(isForAny)
const body = async (): Promise<void> => undefined
const released = befallings.flatMap(befalls =>
  perSystem({ id: 'any/x', title: befalls, needs: [], befalls, body }, 'x'),
)

function termsOf({ promises: checks, waived = {}, bounds: limits, needs, uses = [], limit }: Scenario): string[] {
  return [
    ...checks
      .filter(check => releasedChecks.has(check))
      .map(check => (check in waived ? `${check}(waived)` : check))
      .toSorted(),
    ...Object.entries(limits)
      .map(([name, limit]) => `${name}=${limit.limit}`)
      .toSorted(),
    ...needs.map(need => `needs:${need}`),
    ...uses.map(need => `uses:${need}`),
    `timeout:${limit}`,
  ]
}

test.each(Object.keys(systems))('%s judges each value of `befalls` as the releases did', system => {
  const own = released.filter(each => each.system === system)
  const terms = own.map(termsOf)
  const common = terms.reduce((all, next) => all.filter(term => next.includes(term)))
  expect({
    always: common.join(' '),
    ...Object.fromEntries(own.map(({ title }, at) => [title, terms[at]?.filter(t => !common.includes(t)).join(' ')])),
  }).toMatchSnapshot()
})

test('each shipped scenario for any cluster is judged as one of those values', () => {
  const judged = ({ system, promises: checks, bounds: limits }: Scenario): unknown => [
    system,
    checks.filter(check => releasedChecks.has(check)),
    limits,
  ]
  const others = shippedForAny.filter(
    shipped => !released.some(each => isDeepStrictEqual(judged(each), judged(shipped))),
  )
  // `befalls` has no value for these.
  expect(others.map(({ id }) => id).toSorted()).toEqual([
    'any/boot-while-partitioned',
    'any/site-loss',
    'any/site-partition',
    'any/two-node-failure',
  ])
})

test('no disruption goes without the checks for data loss, recovery and proven faults', () => {
  const { failure, affects, primary } = disruptionValues
  const all = failure.flatMap(failure =>
    affects.flatMap(affects => primary.map(primary => ({ failure, affects, primary }))),
  )
  for (const disruption of all)
    for (const { promises: checks } of perSystem(scenario({ title: 'x', disruption }, body), 'x')) {
      expect(checks).toContainEqual(expect.stringMatching(/^no-acknowledged-\w+-lost$/))
      expect(checks.includes('every-fault-proven-and-healed')).toBe(disruption.failure !== 'none')
      expect(checks.includes('cluster-converges')).toBe(disruption.failure !== 'none')
    }
})

function onSystem(name: string, options: Omit<ScenarioOptions, 'title'>): Scenario | undefined {
  return perSystem(scenario({ title: 'x', ...options }, body), 'x').find(({ system }) => system === name)
}

test.each(['ssm', 'zstack'])('on %s, only a primary that may be frozen has time to step down as it resumes', name => {
  expect(onSystem(name, { needs: ['freezer'] })?.bounds.letGoMs?.limit).toBe(1000)
  expect(onSystem(name, { needs: ['power'] })?.bounds.letGoMs).toBeUndefined()
})

test.each([
  ['a frozen active server', { needs: ['freezer'] }, guardGivesUp],
  ['a full disk on the standby', { disruption: { failure: 'disk-full', affects: 'standby' } }, diskIsFull],
] satisfies [string, Partial<ScenarioOptions>, unknown][])(
  'SSM may log the errors that %s causes',
  (_, options, lines) => {
    expect(onSystem('ssm', options)?.expectedLines).toEqual(expect.arrayContaining(lines))
  },
)

test('a released scenario injects its faults by the names that it knew', async () => {
  const old: AnyScenario = {
    id: 'any/old',
    title: 'old',
    needs: [],
    befalls: "the holder's services hang",
    async body(any) {
      const [standby] = await any.upgrades.inTurn()
      const primary = await any.holder()
      const faults = [any.killed(primary, 'nginx'), any.hangs(primary, 'nginx'), any.stopped(standby ?? primary)]
      await using all = await any.cluster.injectAll([...faults, ...any.cutFromOthers(primary)])
      await all.hold(any.noticed, any.story.signal)
      await any.expectStays(primary)
      await any.expectWhole()
    },
  }
  const done = new Set<string>()
  for (const each of perSystem(old, 'old'))
    await dryRun(pair, each, step => {
      if (step.does === 'fault') done.add(step.fault.kind)
      if (step.does === 'expect') done.add(step.check)
    })
  expect([...done]).toMatchInlineSnapshot(`
    [
      "kill-service",
      "pause-process",
      "stop-node",
      "isolate",
      "unheard-node",
      "service-stays",
      "cluster-converges",
    ]
  `)
})

test("a released scenario with `system: 'described'` keeps the members that it knew", async () => {
  const old: Scenario = {
    id: 'described/old',
    system: 'described',
    title: 'old',
    covers: [],
    promises: [],
    bounds: {},
    limit: '1min',
    needs: [],
    async body(described: AnyCluster) {
      expect(described).toHaveProperty('workload')
      await described.expectStays(await described.holder())
      await described.expectWhole()
    },
  }
  const asserted: string[] = []
  for (const each of perSystem(old, 'old'))
    await dryRun(pair, each, step => step.does === 'expect' && asserted.push(step.check))
  expect(asserted).toEqual(['service-stays', 'cluster-converges'])
})

test.each(Object.values(systems))('all that $name offers is a known need', ({ name, capabilities }) => {
  const readings = targetReadings(name === pair.system ? pair : twinOf(name).described())
  expect(knownNeeds).toEqual(
    expect.arrayContaining([
      ...Object.keys(capabilities).filter(need => !need.startsWith('key:')),
      ...readings.map(one => one.name),
    ]),
  )
})

test("a scenario's limit replaces the target's", () => {
  const own = onSystem('described', { limits: { outage: '1min' } }) as Scenario
  expect(limitsFor(own, { ...pair, bounds: { outageMs: 5 } }).bounds.outageMs).toBe(60_000)
})

test.for([
  ['cluster-converges', 'none', 'the scenario injects no fault'],
  ['login-survives', 'node-loss', 'the target file describes no login of a client'],
] as const)('%s is not applicable, and so not missing', ([check, failure, why]) => {
  const own = onSystem('described', { disruption: { failure } }) as Scenario
  expect(inapplicableOn(pair, own)).toContainEqual({ check, why })
  expect(unseenOn(pair, own).has(check)).toBe(false)
})
