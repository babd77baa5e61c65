// What comes with Haywire names only what there is: checks, capabilities, bounds, scenarios.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { systems } from '../../../harness/systems/index.ts'
import {
  catalogue,
  chooseScenarios,
  loadNamed,
  loadableName,
  requireKnownLimits,
  systemsCalled,
} from '../../../app/catalogue/catalogue.ts'
import { checkDefects, checkNames, plantedDefects } from '../../../app/catalogue/defect.ts'
import { lackingFor } from '../../../app/catalogue/capabilities.ts'
import { systemMeant } from '../../../app/targets/twins.ts'
import { limitsFor, nobodyStates, defaultTimeoutMs } from '../../../harness/scenario/scenario.ts'
import type { TargetNode } from '../../../harness/target/target.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { complete, onMachines, podKeysFor } from './target-for.ts'
import { releasedChecks } from '../../harness/checks/released-checks.ts'
import { displayIds } from '../../../harness/history/stored-ids.ts'

const all = await catalogue()
const checksOf = (system: string): string[] => systems[system]!.checks.map(({ name }) => name)
const login = { ...(memoryTarget.nodes[0]?.ssh as object), privateKey: 'env:KEY' }
const byKey = { ssh: login, root: login } as never as Pick<TargetNode, 'ssh' | 'root'>
const able = {
  ...memoryTarget,
  nodes: Array.from({ length: 6 }, (_, index) => ({
    ...(memoryTarget.nodes[0] as TargetNode),
    name: `node-${index}`,
    site: `site-${index}`,
    ...byKey,
    addresses: { public: '10.0.0.1', management: '10.0.1.1', storage: '10.0.2.1', data: '10.0.3.1' },
  })),
  power: { driver: 'engine' as const, socket: '', containers: {} },
  client: { ssh: memoryTarget.nodes[0]?.ssh as never, address: '10.10.10.20' },
  managementVm: { ssh: login, addressPerNode: true },
  suite: { file: '/root/suite.bin', password: 'env:PASSWORD' },
  workload: { prefix: 'hw', perSecond: 10, cleanUp: 'keep' as const },
  businessVms: 'all',
  web: { domain: 'apolo.local' },
  sip: {},
  onNodes: complete.onNodes,
  promises: complete.promises,
  onThisHost: pair.onThisHost,
  faults: complete.faults,
  dataDirectories: complete.dataDirectories,
  alone: true,
  ownMemory: true,
  small: true,
  certificates: {},
  upgrade: { command: ':' },
  unfit: Object.fromEntries(Array.from({ length: 6 }, (_, index) => [`node-${index}`, 'never upgraded'])),
}

test.each(all.map(scenario => [scenario.id, scenario] as const))(
  '%s',
  (_, { system, promises: checks, needs, bounds: limits, title }) => {
    expect(checks.filter(name => !checksOf(system).includes(name))).toEqual([])
    expect(new Set(checks).size).toBe(checks.length)
    const target = { ...able, system, ...(needs.includes('own-kernel') && onMachines), ...podKeysFor({ needs }) }
    // Some want many nodes, and some just three.
    const lacking = [6, 3].map(count => lackingFor({ ...target, nodes: able.nodes.slice(0, count) }, { needs }))
    expect(lacking).toContain(undefined)
    expect(
      Object.entries(limits).filter(
        ([name, { limit, source }]) => !/(Ms|Mb|PerSecond)$/.test(name) || limit < 0 || source === '',
      ),
    ).toEqual([])
    expect(title).not.toBe('')
  },
)

test('every check is used by a scenario, except those that add themselves', () => {
  expect(
    Object.keys(systems).flatMap(system =>
      checksOf(system).filter(
        name =>
          name !== 'scenario-steps' &&
          !all.some(scenario => scenario.system === system && scenario.promises.includes(name)),
      ),
    ),
  ).toEqual(['vip-announced-after-takeover', 'commands-can-fail'])
})

test.each(
  Object.keys(systems)
    .flatMap(plantedDefects)
    .map(defect => [defect.name, defect] as const),
)('the defect %s', (_, { system, breaks = [], scenarios = [], name, dir }) => {
  expect(dir.endsWith(`/${name}`)).toBe(true)
  const provoking = all.filter(scenario => scenario.system === system && scenarios.includes(scenario.id))
  expect(provoking).toHaveLength(scenarios.length)
  // Where it is run, what it breaks is promised.
  expect(breaks.filter(check => !provoking.some(({ promises: checks }) => checks.includes(check)))).toEqual([])
})

test('every released check is named by a defect, except the one that cannot fail', () => {
  const named = new Set(plantedDefects('ssm').flatMap(({ breaks }) => breaks ?? []))
  expect(checksOf('ssm').filter(name => releasedChecks.has(name) && !named.has(name))).toEqual(['load-high-enough'])
})

test('what is planted without --all needs no long scenario, and breaks every check that its scenarios use', () => {
  const planted = plantedDefects('ssm').filter(({ long }) => !long)
  const short = all.filter(({ long, system }) => !long && system === 'ssm')
  const provoking = planted.map(({ scenarios = [] }) => short.filter(({ id }) => scenarios.includes(id)))
  expect(planted.filter((_, index) => provoking[index]?.length === 0).map(({ name }) => name)).toEqual([])
  const broken = new Set(planted.flatMap(({ breaks }) => breaks ?? []))
  const checkNames = new Set(provoking.flat().flatMap(({ promises: checks }) => checks))
  expect([...checkNames].filter(check => releasedChecks.has(check) && !broken.has(check))).toEqual(['load-high-enough'])
})

test('scenarios are found by id, by short name and by file, each once', async () => {
  const first = all.find(({ id }) => id.startsWith('ssm/'))
  const ids = (await chooseScenarios([first?.id ?? '', first?.id.split('/')[1] ?? '', first?.file ?? ''], 'ssm')).map(
    ({ id }) => id,
  )
  expect(ids).toEqual([first?.id])
  await expect(chooseScenarios(['ssm/faiover'], 'ssm')).rejects.toThrow(
    /unknown scenario "ssm\/faiover"; available scenarios:\n(?: {2}.*\n)* {2}ssm\//,
  )
  expect((await chooseScenarios([], 'ssm')).filter(({ onlyWith }) => onlyWith)).toEqual([])
  await expect(chooseScenarios([], 'vax')).rejects.toThrow(
    /^there are no scenarios for vax; systems with scenarios: .*\bssm\b/,
  )
})

test('one for any cluster is a scenario of each system, and runs where it is named', async () => {
  expect(all.filter(({ id }) => id === 'any/blips').map(({ system }) => system)).toEqual(Object.keys(systems))
  const chosen = await chooseScenarios(['any/blips'], 'zstack')
  expect(chosen.map(({ id, system }) => [id, system])).toEqual([['any/blips', 'zstack']])
  const general = (await chooseScenarios(['any'], 'zstack')).map(({ id }) => id)
  expect(general).toContain('any/blips')
  expect(general.filter(id => !id.startsWith('any/'))).toEqual([])
  expect((await chooseScenarios(['loss-of-the-holder'], 'zstack')).map(({ id }) => id)).toEqual([
    'any/loss-of-the-holder',
  ])
  // It does not run on ZStack, whose nodes keep nothing of what clients make.
  expect(all.filter(({ id }) => id === 'any/disk-full').map(({ system }) => system)).not.toContain('zstack')
  // A short name means what the system has of its own, and so does no name.
  expect((await chooseScenarios(['blips'], 'zstack')).map(({ id }) => id)).toEqual(['zstack/blips'])
  expect((await chooseScenarios(['loss-of-all'], 'ssm')).map(({ id }) => id)).toEqual(['any/loss-of-all'])
  expect((await chooseScenarios([], 'zstack')).filter(({ id }) => id.startsWith('any/'))).toEqual([])
})

test('a plain object with `befalls`, as earlier releases had them, runs on each system', async () => {
  const folder = temporaryFolder()
  const written = (name: string, befalls: string): string => {
    const file = join(folder, `${name}.ts`)
    writeFileSync(file, `export default ${JSON.stringify({ id: `any/${name}`, title: 'x', needs: [], befalls })}`)
    return file
  }
  const chosen = await chooseScenarios([written('mine', 'the holder is lost')], 'zstack')
  expect(chosen.map(({ id, system }) => [id, system])).toEqual([['any/mine', 'zstack']])
  const all = [...chosen, ...(await chooseScenarios(['any/blips', 'zstack/blips'], 'zstack'))]
  expect((await loadNamed(all.map(loadableName), 'zstack')).map(({ file }) => file)).toEqual(
    all.map(({ file }) => file),
  )
  await expect(chooseScenarios([written('typo', 'the holder is lots')], 'zstack')).rejects.toThrow(
    'typo.ts: unknown befalls "the holder is lots". Did you mean "the holder is lost"?',
  )
})

test('a limit that no scenario knows is refused', async () => {
  await expect(requireKnownLimits(['outageMs', 'convergenceMs'], 'ssm')).resolves.toBeUndefined()
  await expect(requireKnownLimits(['outageMs', 'convergeMs'], 'ssm')).rejects.toThrow(
    /^the target file sets the limit convergeMs, which no ssm scenario uses; valid limits: convergence, /,
  )
})

test('a defect for another system or for a node that is not there is refused', () => {
  const defect = {
    name: 'x',
    system: 'ssm',
    nodes: ['third-node'],
    what: 'x',
    when: 'before-start' as const,
    dir: '/x',
  }
  const nodes = ['a', 'b'].map(name => ({ ...(memoryTarget.nodes[0] as TargetNode), name }))
  expect(() => checkDefects([defect], { system: 'zstack', nodes: nodes.slice(0, 1) })).toThrow(
    "x is a defect for ssm, but the target's system is zstack",
  )
  expect(() => checkDefects([defect], { system: 'ssm', nodes })).toThrow(
    'x is for the node third-node, but the twin has: a, b',
  )
})

test.each([
  [
    { breaks: ['one-active-at-time'] },
    'check "one-active-at-time", which does not exist; did you mean no-split-brain?',
  ],
  [
    { breaks: ['nonsense'] },
    `check "nonsense", which does not exist; there are: ${displayIds('check', checksOf('ssm')).join(', ')}`,
  ],
  [{ scenarios: ['ssm/blipps'] }, 'scenario "ssm/blipps", which does not exist; did you mean ssm/link-flaps?'],
  [{ scenarios: ['blips'] }, 'scenario "blips", which does not exist; did you mean ssm/link-flaps?'],
])('a defect with a name that is mistyped is refused: %j', async (names, message) => {
  const defect = { name: 'x', system: 'ssm', nodes: 'all', what: 'x', when: 'before-start', dir: '/x' } as const
  await expect(checkNames([{ ...defect, ...names }])).rejects.toThrow(`x names the ${message}`)
  await checkNames([{ ...defect, breaks: ['one-active-at-a-time'], scenarios: ['ssm/blips', 'ssm/of-my-own'] }])
  await checkNames([{ ...defect, scenarios: ['ssm/blips-2'] }], ['ssm/blips-2'])
})

test('a scenario that is named without a target is run on the twin of its own system', async () => {
  expect(await systemsCalled(['ssm/teardown', 'scenarios/ssm/link-flaps.ts', 'deploy'])).toEqual(['ssm'])
  expect(await systemsCalled(['blips'])).toEqual(['ssm'])
  expect(await systemsCalled(['blips', 'kill-of-z'])).toEqual(['zstack'])
  expect(await systemsCalled(['blips'], ['expressway'])).toEqual(['expressway'])
  expect(await systemsCalled(['ssm/blips', 'kill-of-z'])).toEqual(['ssm', 'zstack'])
  await expect(systemsCalled(['ssm/nothing-of-the-kind'])).rejects.toThrow('unknown scenario "ssm/nothing-of-the-kind"')
  expect(systemMeant(['zstack', 'zstack'], '--target')).toBe('zstack')
  expect(systemMeant([], '--target')).toBe('ssm')
  expect(() => systemMeant(['ssm', 'zstack'], '--target')).toThrow(
    'these belong to several systems (ssm, zstack): run one at a time, or choose with --target',
  )
})

test("a target's limits override the scenario's, documented limits override a twin's, and the report says so", () => {
  const limits = {
    outageMs: { limit: 5, source: 'T1' },
    loadPerSecond: { limit: 3, source: 'a third' },
    convergenceMs: { limit: 7, source: 'boot', real: { limit: 70, source: 'a slower boot' } },
  }
  expect(limitsFor({ bounds: limits }, { twin: true, bounds: { outageMs: 9, readGapMs: 1 } })).toEqual({
    bounds: { outageMs: 9, loadPerSecond: 3, convergenceMs: 7 },
    boundSources: { outageMs: 'the target file', loadPerSecond: 'a third', convergenceMs: 'boot' },
  })
})

test("a twin's limits do not fail a real cluster, whose load is what its target file allows", () => {
  const limits = {
    outageMs: { limit: 5, source: 'T1' },
    hostLateMs: { limit: 500, source: 'a tenth of T1' },
    loadPerSecond: { limit: 3, source: 'a third' },
    convergenceMs: { limit: 7, source: 'boot', real: { limit: 70, source: 'a slower boot' } },
  }
  const workload = { prefix: 'hw', perSecond: 1, cleanUp: 'remove' }
  expect(limitsFor({ bounds: limits }, { twin: false, bounds: {}, workload })).toEqual({
    bounds: { outageMs: defaultTimeoutMs, hostLateMs: 500, loadPerSecond: 1 / 3, convergenceMs: 70 },
    boundSources: {
      outageMs: nobodyStates,
      hostLateMs: 'a tenth of T1',
      loadPerSecond: 'a third of the configured workload rate',
      convergenceMs: 'a slower boot',
    },
  })
})
