// The plan of every scenario: each fault with its undo, each heal, and nothing touched.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { lackingFor } from '../../../app/catalogue/capabilities.ts'
import { catalogue, type CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { readable } from '../../../app/catalogue/plan.ts'
import { printPlan } from './print-plan.ts'
import { recoveryWatchTitle } from '../../../app/catalogue/recovery-watch.ts'
import { twinOf } from '../../../app/targets/twins.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { systems } from '../../../harness/systems/index.ts'
import { RehearsedStory } from '../../../harness/scenario/steps/dry-run.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { targetFor } from './target-for.ts'
import { displayId, resolveId } from '../../../harness/history/stored-ids.ts'

const ssm = twinOf('ssm').described()
const scenarios = await catalogue()

test.each(scenarios.map(scenario => [scenario.id, scenario] as const))(
  '%s: every fault is healed, and what nothing heals is told',
  async (_, scenario) => {
    const lines: string[] = []
    await printPlan(targetFor(scenario), [scenario], line => lines.push(line))
    const faults = lines.flatMap(line => /^ {2}fault {3}(on .*)$/.exec(line)?.[1] ?? [])
    expect(lines.filter(line => line.startsWith('skipped'))).toEqual([])
    if (scenario.promises.includes('every-fault-proven-and-healed')) expect(faults.length).toBeGreaterThan(0)
    expect(lines.some(line => line.endsWith('That cannot be undone.'))).toBe(scenario.destroys === 'for good')
    expect(lines.flatMap(line => /^ {2}heal {4}(on .*)$/.exec(line)?.[1] ?? []).toSorted()).toEqual(faults.toSorted())
    expect(lines.filter(line => /^ {10}undo: \S/.test(line))).toHaveLength(faults.length)
    expect(lines.at(-1)).toBe('\nThis is only a plan. Nothing was changed.')
  },
)

test('a check that --without disables is planned as not checked', async () => {
  const lines: string[] = []
  const scenario = scenarios.find(({ id }) => id === 'ssm/power-loss-of-the-standby')!
  await printPlan(ssm, [scenario], line => lines.push(line), { without: ['one-active-at-a-time'] })
  expect(lines.filter(line => line.includes('no-split-brain'))).toEqual([
    'not checked: no-split-brain, because of --without',
  ])
})

const nothing = scenariosOf([])[0]!
const isAsserted = (name: string, { system }: CatalogueEntry): boolean =>
  systems[system]!.checks.find(check => check.name === name)!
    .judge(nothing)
    .why.startsWith('the scenario asserted nothing')

test.each(scenarios.map(scenario => [scenario.id, scenario] as const))(
  '%s: each assertion speaks for a check that is promised',
  async (_, scenario) => {
    const expected = vi.spyOn(RehearsedStory.prototype, 'expect')
    await printPlan(targetFor(scenario), [scenario], () => undefined)
    const spokenFor = new Set(expected.mock.calls.map(([, { check }]) => resolveId('check', check, scenario.promises)))
    expected.mockRestore()
    expect([...spokenFor].filter(check => !scenario.promises.includes(check))).toEqual([])
    // What only assertions can show would be unknown without one.
    expect(scenario.promises.filter(check => isAsserted(check, scenario) && !spokenFor.has(check))).toEqual([])
  },
)

test.each(scenarios.map(scenario => [scenario.id, scenario] as const))(
  '%s: a twin shows all that its assertions rest on',
  async (_, scenario) => {
    const expected = vi.spyOn(RehearsedStory.prototype, 'expect')
    const target = targetFor(scenario)
    await printPlan(target, [scenario], () => undefined)
    const needs = new Set(expected.mock.calls.flatMap(([, { needs = [] }]) => needs))
    expected.mockRestore()
    expect(lackingFor(target, { needs: [...needs] })).toBeUndefined()
  },
)

test('what the target cannot do is skipped with its reason', async () => {
  const lines: string[] = []
  await printPlan(
    memoryTarget,
    scenarios.filter(({ id }) => id === 'ssm/stale-standby'),
    line => lines.push(line),
  )
  expect(lines.join('\n')).toContain('skipped: the target memory has no workload')
})

test('what only a twin can do, and what needs permission to create accounts, is skipped in plain words', async () => {
  const lines: string[] = []
  await printPlan(
    memoryTarget,
    scenarios.filter(({ id }) => id === 'ssm/deploy'),
    line => lines.push(line),
  )
  expect(lines.join('\n')).toContain(
    'skipped: the target memory has no workload (add `workload`; it is needed to create accounts) and no way to reinstall a node (twins only)',
  )
})

test('no two scenarios of a run create the same account', async () => {
  const created: string[] = []
  const ofSsm = scenarios.filter(({ system }) => system === 'ssm')
  await printPlan(ssm, ofSsm, line =>
    created.push(...(/^ {2}do {6}create and activate (.*) on the active server$/.exec(line)?.slice(1) ?? [])),
  )
  expect(created.length).toBeGreaterThan(5)
  expect(created).toEqual([...new Set(created)])
})

test('a cut is undone where it is made: on the node, or at its ports', async () => {
  const undoOn = async (more: object): Promise<string | undefined> => {
    const lines: string[] = []
    await printPlan(
      { ...ssm, ...more },
      scenarios.filter(({ id }) => id === 'ssm/isolation-of-the-active'),
      line => lines.push(line),
    )
    return lines.find(line => line.includes('undo:'))?.trim()
  }
  expect(await undoOn({})).toMatch(/^undo: as root on primary-node: nft delete table netdev haywire_LEASE; /)
  expect(
    await undoOn({
      capabilities: { ...ssm.capabilities, nft: false },
      network: { driver: 'commands', status: 'a', cut: 'b', mend: 'c' },
    }),
  ).toBe(
    'undo: on the test host, with HAYWIRE_NODE=primary-node and HAYWIRE_NETWORK=NETWORK: the command `reconnect` that the target file has under `network`',
  )
})

test("a system's name stands for all of its scenarios, on its own twin", { timeout: 60_000 }, async () => {
  const main = join(import.meta.dirname, '../../../app/cli/main.ts')
  const { stdout } = spawnSync(process.execPath, [main, 'run', 'zstack', '--plan'], { encoding: 'utf8' })
  const planned = [...stdout.matchAll(/^(?:- )?([a-z]+\/[\w-]+)(?:: |$)/gm)].map(([, id = '']) => id)
  const known = (await catalogue()).flatMap(({ id }) => (id.startsWith('zstack/') ? [displayId('scenario', id)] : []))
  // What takes the cluster apart comes last.
  expect(planned.toSorted()).toEqual(known.toSorted())
})

test('the plan shows each watch of the recovered cluster, with the length that the target file states', async () => {
  const scenario = scenarios.find(({ id, system }) => id === 'any/losses-in-a-row' && system === pair.system)!
  const target = { ...pair, promises: ['no-automatic-failback'], bounds: { recoveryWatchMs: 45_000 } }
  const lines: string[] = []
  await printPlan(target, [scenario], line => lines.push(line))
  const watch = `  do      ${recoveryWatchTitle}, until it has been healthy for 45s`
  const acts = lines.flatMap(line => (line === watch ? 'watch' : (/^ {2}(fault|heal) /.exec(line)?.[1] ?? [])))
  expect(acts).toEqual(['fault', 'heal', 'watch', 'fault', 'heal', 'watch'])
})

test('the plan names the checks, and says why it leaves one out', async () => {
  const scenario = scenarios.find(({ id, system }) => id === 'any/loss-of-all' && system === pair.system)!
  const lines: string[] = []
  await printPlan({ ...pair, promises: [] }, [scenario], line => lines.push(line))
  expect(lines.find(line => line.startsWith('checks: '))).toContain('outage-within-limit')
  expect(lines.filter(line => line.includes('no-primary-without-quorum'))).toEqual([
    expect.stringMatching(/^not checked: no-primary-without-quorum, because the target \S+ has no /),
  ])
})

test.each([
  ['500ms', '500ms'],
  ['3500ms', '3.5s'],
  ['70000ms', '70s'],
  ['60s', '60s'],
  ['600s', '10min'],
  ['150s', '150s'],
] as const)('a plan shows %s as %s', (duration, shown) => {
  expect(readable(duration)).toBe(shown)
})

test.each([
  [{}, 'about 16 min, of which 10 min'],
  [{ outageMs: 2_700_000 }, 'about 19 min, of which 10 min'],
])('the plan has its total time: %o', async (bounds, total) => {
  const scenario = scenarios.find(({ id, system }) => id === 'any/ten-failovers' && system === pair.system)!
  const target = { ...pair, twin: true, promises: ['no-automatic-failback'], bounds }
  const lines: string[] = []
  await printPlan(target, [scenario], line => lines.push(line))
  expect(lines.find(line => line.includes('total'))).toContain(`expected total time: ${total} are fixed waits.`)
})
