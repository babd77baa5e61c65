// A user's scenario is refused before it runs if it has a mistake, with a message that says how to correct it.
import { spawnSync } from 'node:child_process'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { chooseScenarios } from '../../../app/catalogue/catalogue.ts'
import { ownScenario, requireSound } from '../../../app/catalogue/own-scenario.ts'
import { ExitError } from '../../../app/exit.ts'
import { twinOf } from '../../../app/targets/twins.ts'
import type { Target } from '../../../harness/target/target.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { complete } from './target-for.ts'

const served = 'await t.expectServed(t.cluster.nodes)'
const injecting = (fault: string): string => `await using _ = await t.cluster.inject(${fault}); ${served}`
const failover = injecting('powerOff(primary)')

function fileWith(options: string, body: string): string {
  const file = join(temporaryFolder(), 'mine.ts')
  writeFileSync(
    file,
    `import { othersThan, scenario } from 'haywire'
import { defineCheck, pass } from 'haywire/checks'
import { isolate, killProcess, powerOff } from 'haywire/faults'
export default scenario({ title: 'Mine', ${options} }, async t => {
  const primary = await t.primary()
  const [standby] = othersThan(primary, t.cluster)
  ${body}
})`,
  )
  return file
}

/** The message of the refusal without the file's name, or undefined if the scenario is accepted. */
async function refusal(options: string, body = failover, target: Target = pair): Promise<string | undefined> {
  const file = fileWith(options, body)
  try {
    await requireSound(target, await chooseScenarios([file], target.system))
    return undefined
  } catch (error) {
    if (!(error instanceof ExitError)) throw error
    return error.message.replaceAll(`${file}: `, '')
  }
}

test('with only a title, a scenario is named after its file and judged as a loss of the primary', async () => {
  const [mine] = await chooseScenarios([fileWith('', failover)], 'described')
  const [shipped] = await chooseScenarios(['any/loss-of-the-holder'], 'described')
  expect([mine?.id, mine?.promises, mine?.bounds]).toEqual(['any/mine', shipped?.promises, shipped?.bounds])
})

test.each(['described', 'ssm', 'zstack', 'expressway'])('on %s the defaults fit a failover', async system => {
  const target = system === 'described' ? pair : twinOf(system).described()
  expect(await refusal("needs: ['power']", failover, target)).toBeUndefined()
  expect(await refusal('', injecting('powerOff(standby)'), target)).toContain("affects: 'standby'")
})

test.each([
  ["needs: ['powr']", 'unknown need "powr". Did you mean "power"?'],
  ["needs: 'power'", '`needs` must be a list, in square brackets.'],
  ["need: ['power']", 'unknown option "need". Did you mean "needs"?'],
  ["checks: ['no-write-fail']", 'unknown check "no-write-fail". Did you mean "no-write-fails"?'],
  ["checks: ['one-holder-at-time']", 'unknown check "one-holder-at-time". Did you mean "no-split-brain"?'],
  ['checks: [null]', 'each of `checks` must be the id of a check, or come from defineCheck().'],
  ["systems: ['zstak']", 'unknown system "zstak". Did you mean "zstack"?'],
  ['systems: []', 'it runs on none of the systems in its `systems`.'],
  ["disruption: 'partition'", "`disruption` must be an object, such as { failure: 'partition' }."],
  ["disruption: { afects: 'all' }", 'unknown disruption key "afects". Did you mean "affects"?'],
  ["disruption: { failure: 'partiton' }", 'unknown disruption.failure "partiton". Did you mean "partition"?'],
  ["disruption: { primary: 'whatever' }", 'unknown disruption.primary "whatever". Use one of: may-move, stays.'],
  ["disruption: { duringUpgrade: 'true' }", 'unknown disruption.duringUpgrade "true". Use one of: true, false.'],
  ['title: undefined', '`title` is missing: say what the scenario shows.'],
  ["id: 'any/other'", 'its default export must be a scenario with the id any/mine, but is any/other'],
])('%s is refused', async (options, message) => {
  expect(await refusal(options)).toBe(message)
})

test.each([
  [injecting("{ ...powerOff(primary), kind: 'power-of' }"), 'unknown fault "power-of". Did you mean "power-off"?'],
  ['await t.expectHelthy()', 'its dry run failed: t.expectHelthy is not a function'],
  [served, "the scenario injects no fault. Add one with t.cluster.inject(), or state disruption: { failure: 'none' }."],
  [
    'await using _ = await t.cluster.inject(powerOff(primary))',
    'the scenario never calls t.expectServed(), so the check primary-takes-over could not pass. Add that call.',
  ],
])('the body %s is refused', async (body, message) => {
  expect(await refusal('', body)).toBe(message)
})

test.each([
  ['isolate(primary)', "{ failure: 'partition', affects: 'primary' }"],
  ["killProcess(primary, 'nginx')", "{ failure: 'degraded', affects: 'primary' }"],
  ['powerOff(standby)', "{ failure: 'node-loss', affects: 'standby' }"],
])('the defaults do not judge %s: it has to say %s', async (fault, disruption) => {
  const body = `${injecting(fault)}; await t.expectPrimaryStays(primary)`
  expect(await refusal('', body)).toContain(`probably: disruption: ${disruption}`)
  expect(await refusal(`disruption: ${disruption}`, body)).toBeUndefined()
})

test.each([
  [
    'names a check of its own assertions',
    "checks: ['mine']",
    "await t.story.expect('x', { check: 'mine', expected: 'y', look() {} })",
  ],
  ['runs commands on a node', '', "await t.cluster.access.root(primary.name).run('true')"],
  ['skips its side effects in a dry run', '', "if (!t.dryRun) throw new Error('side effect')"],
  ['uses the names of earlier releases', '', 'await t.expectStays(await t.holder()); await t.expectWhole()'],
])('a scenario that %s is accepted', async (_, options, more) => {
  expect(await refusal(options, `${failover}; ${more}`)).toBeUndefined()
})

const injected = 'await using fault = await t.cluster.inject(powerOff(primary))'

test.each([
  ['othersThan(t.primary(), t.cluster)', 'was given a promise. Add `await`'],
  ['othersThan(primary.name, t.cluster)', 'takes a node of the cluster, but was given "'],
  ['othersThan(primary)', 'needs the cluster too'],
  ['await t.expectServed(primary)', 'takes a list of one or more nodes'],
  ['await t.expectServed([])', 'takes a list of one or more nodes'],
  ["await t.expectServed([standby], '5s')", 'takes no second argument'],
  ['await fault.hold(30)', "not a duration: 30; write it like '250ms'"],
  ['await t.cluster.inject(powerOff)', 'inject() was given a function'],
  ['await using more = t.cluster.inject(powerOff(standby))', 'needs its own `await`'],
  ["fault.hold('5s', t.signal)", 'does not wait for hold(). Put `await`'],
  ['t.cluster.inject(powerOff(standby))', 'does not wait for t.cluster.inject(). Put `await`'],
  ["t.observe('x', standby, 'true')", 'does not wait for t.observe(). Put `await`'],
  ["defineCheck({ name: 'mine', description: 'x', judge: () => pass() })", 'pass() needs a reason'],
])('the call %s is refused', async (call, message) => {
  expect(await refusal('', `${injected}; ${call}; ${served}`)).toContain(message)
})

test('a promise may be awaited later', async () => {
  const body = `${injected}; const held = fault.hold('5s', t.signal).finally(() => {}); ${served}; await held`
  expect(await refusal('', body)).toBeUndefined()
})

test.each([
  ['', `${served}; ${injected}`, 't.expectServed()'],
  ['', `${injected}; await fault.heal(); ${served}`, 't.expectServed()'],
  ["disruption: { failure: 'overlapping' }", `${served}; ${injected}`, 't.expectServed()'],
  [
    "disruption: { affects: 'standby' }",
    `await t.expectPrimaryStays(primary); ${injecting('powerOff(standby)')}`,
    't.expectPrimaryStays()',
  ],
])('an assertion at the wrong time is refused: %s %s', async (options, body, call) => {
  expect(await refusal(options, body)).toContain(`never calls ${call} while a fault is in effect`)
})

test.each(['described', 'ssm', 'zstack', 'expressway'])(
  "on %s every shipped scenario is accepted as a user's",
  async system => {
    const folder = join(import.meta.dirname, '../../../scenarios/any')
    const loaded = await Promise.all(readdirSync(folder).map(name => ownScenario(join(folder, name))))
    const scenarios = loaded.flatMap(each => each ?? []).filter(scenario => scenario.system === system)
    expect(scenarios).not.toEqual([])
    const target = system === 'described' ? complete : twinOf(system).described()
    // Without its needs, no scenario is skipped.
    const unskipped = scenarios.map(each =>
      system === 'described' && !each.needs.includes('upgrade') ? { ...each, needs: [] } : each,
    )
    await expect(requireSound(target, unskipped)).resolves.toBeUndefined()
  },
)

test('a fault that only a generic cluster has is refused on a product', async () => {
  expect(await refusal('', 't.partitionFromPeers(primary)', twinOf('ssm').described())).toBe(
    'its dry run failed: t.partitionFromPeers() works only on a generic cluster (`system: generic`), not on ssm',
  )
})

test('`run --plan` exits 2 for a mistake, and prints no plan', { timeout: 60_000 }, () => {
  const main = join(import.meta.dirname, '../../../app/cli/main.ts')
  const args = [main, 'run', fileWith("needs: ['powr']", failover), '--target', 'keepalived', '--plan']
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect([status, stdout]).toEqual([2, ''])
  expect(stderr).toContain('mine.ts: unknown need "powr". Did you mean "power"?')
})

test.each([
  ["disruption: { failure: 'none' }", '', 'has no fault and verifies nothing'],
  ["disruption: { failure: 'none' }", injecting('powerOff(primary)'), 'injects a fault, but'],
  ["limits: { outgae: '3s' }", '', 'Did you mean "outage"?'],
  ['limits: { outage: 30 }', '', 'an amount with its unit'],
])('%s with the body %j is refused', async (options, body, message) => {
  expect(await refusal(options, body)).toContain(message)
})
