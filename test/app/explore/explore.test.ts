// Explored sequences can be injected, are saved as scenarios, and are shrunk to the faults that a failure needs.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sample } from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { lackingFor } from '../../../app/catalogue/capabilities.ts'
import { ownScenario } from '../../../app/catalogue/own-scenario.ts'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { explore } from '../../../app/explore/explore.ts'
import { earliestFirst, failuresOf } from '../../../app/explore/failures.ts'
import { kindsFor, latestFaultSet } from '../../../app/explore/kinds.ts'
import { Exploration, isKnown } from '../../../app/explore/exploration.ts'
import { scenarioFile } from '../../../app/explore/scenario-file.ts'
import {
  encounters,
  fitted,
  nextPrimary,
  saySequence,
  sequences,
  type Move,
  type Sequence,
} from '../../../app/explore/sequence.ts'
import { shrink } from '../../../app/explore/shrink.ts'
import { twins } from '../../../app/targets/twins.ts'
import { openScreen } from '../../../reports/terminal/screen.ts'
import { clusterOf, pair } from '../../harness/systems/generic/pair.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

let folder = ''
beforeAll(() => (folder = mkdtempSync(join(tmpdir(), 'haywire-explore-'))))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const off = (to: number, afterS: number, forS: number): Move => ({ does: 'power-off', to, afterS, forS })
const cut = (to: number, afterS: number, forS: number): Move => ({ does: 'isolation', to, afterS, forS })

test('a node has one fault at a time, and several nodes may have theirs at once', () => {
  const apart = [off(0, 1, 20), cut(1, 3, 8), cut(0, 45, 8)]
  expect(fitted(apart, undefined)).toEqual(apart)
  expect(fitted(apart, 'one node')).toEqual([apart[0], apart[2]])
  expect(fitted([null, off(0, 1, 20), cut(0, 20, 8), null], undefined)).toEqual([off(0, 1, 20)])
  expect(encounters(apart)).toEqual([
    'long isolation of another during long power-off of holder',
    'long isolation of holder after long power-off of holder',
    'long isolation of holder after long isolation of another',
  ])
})

test('a fault on the next primary waits for the cluster to recover, and overlaps no other', () => {
  const moves = [off(0, 3, 30), cut(1, 3, 3), cut(nextPrimary, 3, 12), off(1, 3, 3), off(1, 30, 3)]
  expect(fitted(moves, undefined)).toEqual(moves.toSpliced(3, 1))
  expect(fitted(moves.slice(2, 3), undefined)).toEqual([cut(0, 3, 12)])
  expect(saySequence([off(0, 3, 3), off(nextPrimary, 3, 30), cut(nextPrimary, 3, 3)])).toBe(
    'the primary has no power for 3 s, then again for 30 s, after recovery the primary is cut off for 3 s',
  )
  for (const mayLose of [undefined, 'one node'])
    expect(scenarioFile([moves[0], moves[2]], { why: [], mayLose }).match(/inject|heal|expect\w+|t\.primary/g)).toEqual(
      't.primary inject heal expectHealthy expectServed inject t.primary heal expectHealthy expectServed'.split(' '),
    )
})

test('every sequence is a scenario that can be run on each system', async () => {
  for (const target of [...Object.values(twins).map(({ described }) => described()), pair]) {
    const { system } = target
    const kinds = kindsFor(target)
    expect(kinds).toContain('power-off')
    const sampled = await sample(sequences(kinds, target.nodes.length), { seed: 1, numRuns: 60 })
    for (const [index, moves] of sampled.entries()) {
      const sequence = fitted(moves, undefined)
      if (sequence.length === 0) continue
      const name = `${system}-${index}`
      const file = join(folder, `${name}.ts`)
      const text = scenarioFile(sequence, { why: ['A test.'] })
      expect(text).not.toMatch(/ from '(?!haywire(\/faults)?')/)
      writeFileSync(file, text)
      const scenario = (await ownScenario(file))?.find(each => each.system === system)
      if (!scenario) throw new Error(`${file} is no scenario of ${system}`)
      expect(lackingFor(target, scenario)).toBeUndefined()
      const faults: string[] = []
      await dryRun(target, scenario, told => {
        if (told.does === 'fault' && told.fault.kind !== 'unheard-node') faults.push(told.fault.node)
      })
      expect(faults).toHaveLength(sequence.length)
    }
  }
})

test('a thawed node gets time to give up the primary role, on systems that have one', async () => {
  const file = join(folder, 'frozen.ts')
  writeFileSync(file, scenarioFile([{ does: 'freeze', to: 0, afterS: 3, forS: 30 }], { why: [] }))
  const exclusive = (await ownScenario(file)).filter(({ promises: checks }) =>
    checks.some(name => name.endsWith('at-a-time')),
  )
  expect(exclusive.map(({ system, bounds: limits }) => [system, limits.letGoMs?.limit > 0])).toEqual(
    expect.arrayContaining(['ssm', 'zstack', 'described'].map(system => [system, true])),
  )
})

test('service faults, splits and noisy neighbours are tried only if the system has guarantees for them', () => {
  const ssm = twins['ssm-twin']?.described()
  if (!ssm) throw new Error('there is no twin of SSM')
  expect(kindsFor(pair, 2).filter(kind => !kindsFor(ssm).includes(kind))).toEqual([
    'split',
    'stop',
    'less-processor',
    'less-memory',
    'disk-traffic',
    'shutdown',
    'kill web',
    'hang web',
    'kill cluster',
    'hang cluster',
  ])
})

test.each([
  ['two-power-off', ['n1', 'n2']],
  ['site-power-off', ['n1', 'n3']],
  ['site-split', ['n2']],
] as const)('%s breaks %j, and is not tried if only one node may be lost', async (does, broken) => {
  const target = clusterOf('a', 'b', 'a')
  const file = join(folder, `${does}.ts`)
  writeFileSync(file, scenarioFile([{ does, to: 0, afterS: 3, forS: 30 }], { why: [] }))
  const scenario = (await ownScenario(file)).find(({ system }) => system === 'described')
  expect(await dryRun(target, scenario)).toEqual(broken)
  expect(scenario.promises).toContain('no-write-without-quorum')
  expect(kindsFor(target)).toContain(does)
  expect(kindsFor({ ...target, mayLose: 'one node' })).not.toContain(does)
})

test('an exploration keeps the faults that it began with, so that its seed gives the same sequences', () => {
  const kept = join(folder, 'earlier')
  mkdirSync(kept)
  expect(new Exploration(kept, 1).kept.faultSet).toBe(latestFaultSet)
  writeFileSync(join(kept, 'explore.json'), JSON.stringify({ seed: 1, tried: [], found: [] }))
  expect(new Exploration(kept, 1).kept.faultSet).toBeUndefined()
  const target = clusterOf('a', 'b', 'a')
  expect(kindsFor(target, 2).filter(kind => !kindsFor(target, 1).includes(kind))).toEqual([
    'shutdown',
    'two-power-off',
    'site-power-off',
    'site-split',
  ])
})

test('a split takes all nodes: none has another fault meanwhile', () => {
  const split: Move = { does: 'split', to: 0, afterS: 3, forS: 12 }
  expect(fitted([split, off(1, 3, 3), off(1, 30, 3)], undefined)).toEqual([split, off(1, 30, 3)])
  expect(fitted([off(1, 3, 12), split], undefined)).toEqual([off(1, 3, 12)])
})

test('a failure is named after the first check that failed', () => {
  const verdicts = Object.entries({ pages: [400], untimed: [], holders: [70, 58] })
  const history = [
    ...[10_000, 10_020, 50_000, 90_000].map(t => ({ type: 'fault', phase: 'requested', t })),
    ...verdicts.map(([check, at]) => ({ type: 'verdict', t: 500_000, check, at: at.map(s => 1000 * s) })),
  ]
  const failures = verdicts.map(([check]) => ({ check, why: '' }))
  expect(earliestFirst(failures, history).map(({ check, begun }) => [check, begun])).toEqual([
    ['holders', 2],
    ['pages', 3],
    ['untimed', 3],
  ])
})

test('a node that does not come back is a failure, and an inconclusive run is not', () => {
  const failures = [{ check: 'holders', verdict: 'unknown', why: 'ended early' }]
  expect(failuresOf({ verdict: 'inconclusive', why: 'ended early', failures })).toEqual([])
  expect(failuresOf({ verdict: 'unhealed', why: 'it stays down', failures })).toEqual([
    { check: 'every-fault-proven-and-healed', why: 'it stays down' },
  ])
})

test('faults are left out before any is made shorter', async () => {
  const tried: Sequence[] = []
  await shrink({
    sequence: [cut(0, 30, 30), off(1, 30, 12), off(1, 30, 12)],
    all: sequences(['power-off', 'isolation'], 2),
    mayLose: undefined,
    untilMs: performance.now() + 60_000,
    signal: untilEnd(),
    fails: async shorter => tried.push(shorter) > 0 && shorter.some(({ does }) => does === 'isolation'),
  })
  expect(tried.map(({ length }) => length)).toEqual([2, 2, 1, 1])
})

test('the last faults before a failure are tried first, and nothing twice', async () => {
  const tried: Sequence[] = []
  const shortest = await shrink({
    sequence: [off(0, 3, 3), off(1, 12, 3), cut(0, 30, 3), off(1, 3, 3), off(0, 12, 3), off(1, 12, 3)],
    begun: 3,
    all: sequences(['power-off', 'isolation'], 2),
    mayLose: undefined,
    untilMs: performance.now() + 60_000,
    signal: untilEnd(),
    fails: async shorter => tried.push(shorter) > 0 && shorter.some(({ does }) => does === 'isolation'),
  })
  expect([shortest.sequence, tried]).toEqual([[cut(0, 3, 3)], [[cut(0, 30, 3)]]])
})

test('a fault that ends by itself is not tried again with a shorter length', async () => {
  const tried: Sequence[] = []
  await shrink({
    sequence: [{ does: 'blips', to: 0, afterS: 3, forS: 30 }],
    all: sequences(['blips'], 2),
    mayLose: undefined,
    untilMs: performance.now() + 60_000,
    signal: untilEnd(),
    fails: async shorter => tried.push(shorter) > 0,
  })
  expect(tried).toEqual([])
})

test('a real cluster gets only the faults that its nodes support, and is released after the inspection', async () => {
  const checkNames = twins['ssm-twin']?.described()
  if (!checkNames) throw new Error('there is no twin of SSM')
  const { power: _, network: _none, ...rest } = checkNames
  const found = { ...rest, nodes: rest.nodes.map(({ root: _, ...node }) => node) }
  const interrupts = { interrupted: untilEnd(), abandoned: untilEnd(), stop: () => undefined }
  let isAttached = true
  const exploring = explore({
    target: {
      name: 'real.yaml',
      system: 'ssm',
      real: checkNames,
      described: checkNames,
      up: async () => ({ target: found, down: async () => void (isAttached = false) }),
    },
    defects: [],
    seed: 1,
    untilMs: 0,
    out: join(folder, 'real'),
    interrupts,
    screen: openScreen(process.stderr),
  })
  await expect(exploring).rejects.toThrow('supports none of the faults')
  expect(isAttached).toBe(false)
})

test('a cluster that may lose only one node is healthy before each fault', () => {
  const steps = (mayLose?: 'one node'): string[] =>
    scenarioFile([off(0, 3, 3), off(1, 12, 3)], { why: [], mayLose }).match(/inject|heal|expectHealthy/g) ?? []
  expect(steps('one node')).toEqual(['inject', 'heal', 'expectHealthy', 'inject', 'heal', 'expectHealthy'])
  expect(steps()).toEqual(['inject', 'heal', 'inject', 'heal', 'expectHealthy'])
})

test('a failure shrinks to the fewest faults and the shortest waits', async () => {
  const { described } = twins['zstack-twin'] ?? {}
  if (!described) throw new Error('there is no twin of ZStack')
  const sequence: Sequence = [off(2, 3, 12), cut(1, 30, 30), off(0, 12, 12)]
  const fails = (moves: Sequence): boolean =>
    moves.some(({ does, forS }) => does === 'isolation' && forS >= 12) && moves.some(({ does }) => does === 'power-off')
  const shortest = await shrink({
    sequence,
    all: sequences(kindsFor(described()), 3),
    mayLose: undefined,
    untilMs: performance.now() + 60_000,
    signal: untilEnd(),
    fails: async shorter => fails(shorter),
  })
  expect(shortest.sequence).toEqual([cut(1, 3, 12), off(0, 3, 3)])
  expect(saySequence(shortest.sequence)).toBe(
    'another node is cut off for 12 s, 3 s later the original primary has no power for 3 s',
  )
})

test('a run that cannot start ends the shrinking, and is not a failure', async () => {
  const sequence: Sequence = [off(0, 3, 3), cut(1, 3, 3)]
  const unfit = new Error('no twin')
  let runs = 0
  const shortest = await shrink({
    sequence,
    all: sequences(['power-off', 'isolation'], 2),
    mayLose: undefined,
    untilMs: performance.now() + 60_000,
    signal: untilEnd(),
    fails: async () => {
      runs += 1
      throw unfit
    },
  })
  expect([shortest, runs]).toEqual([{ sequence, tries: 1, isCut: true, stopped: unfit }, 1])
})

test('a failure is kept if time runs out before it is shrunk', async () => {
  const sequence: Sequence = [off(0, 3, 3), cut(1, 3, 3)]
  const shortest = await shrink({
    sequence,
    all: sequences(['power-off', 'isolation'], 2),
    mayLose: undefined,
    untilMs: performance.now(),
    signal: untilEnd(),
    fails: async () => true,
  })
  expect(shortest).toEqual({ sequence, tries: 0, isCut: true, stopped: undefined })
})

test('a run that lasts longer than there is time for is waited for, and counts', async () => {
  simulateTime()
  let isOver = false
  const untilMs = performance.now() + 500
  const shortest = await shrink({
    sequence: [off(0, 3, 3), cut(1, 3, 3)],
    all: sequences(['power-off', 'isolation'], 2),
    mayLose: undefined,
    untilMs,
    signal: untilEnd(),
    fails: async () => {
      while (performance.now() < untilMs + 100) await new Promise(resolve => setTimeout(resolve, 20))
      isOver = true
      return true
    },
  })
  expect([isOver, shortest]).toMatchObject([true, { sequence: [cut(1, 3, 3)], tries: 1, isCut: true }])
})

test('a folder belongs to one cluster, and records the cluster and the build', () => {
  const kept = join(folder, 'one-cluster')
  mkdirSync(kept)
  const ssm = { target: { name: 'ssm-twin', system: 'ssm' }, planted: [], build: 'build 7' }
  const record = new Exploration(kept, 7)
  record.begin(ssm)
  record.add({ sequence: [off(0, 3, 3)], verdict: 'pass', failed: [] })
  record.end('interrupted')
  const again = new Exploration(kept, 8)
  again.begin(ssm)
  expect(again.kept).toMatchObject({
    target: ssm.target,
    sessions: [{ build: 'build 7', endedAt: expect.any(String), stopped: 'interrupted' }, { build: 'build 7' }],
  })
  const broken = { ...ssm, planted: ['containers/ssm/defects/x'] }
  expect(() => new Exploration(kept, 8).begin(broken)).toThrow('belongs to ssm-twin. Choose another folder with --out.')
  expect(() => new Exploration(kept, 8).begin({ ...ssm, target: { name: 'zstack-twin', system: 'zstack' } })).toThrow()
})

test('every sequence is recorded, and inconclusive ones do not count as tested', () => {
  const kept = join(folder, 'kept')
  mkdirSync(kept)
  const record = new Exploration(kept, 7)
  record.add({ sequence: [off(0, 3, 3), cut(1, 3, 3)], verdict: 'pass', failed: [] })
  record.add({ sequence: [cut(0, 3, 3), off(1, 3, 3)], verdict: 'inconclusive', failed: [] })
  const again = new Exploration(kept, 8)
  expect([again.kept.seed, again.kept.tried.length]).toEqual([7, 2])
  expect([...again.seen]).toEqual([['isolation of another during power-off of holder', 1]])
})

test('an earlier failure is known, even inside a longer sequence', () => {
  const found = [{ check: 'x', why: '', sequence: [off(0, 3, 3), cut(1, 3, 12)], file: '', shortenedIn: 1 }]
  expect(isKnown([cut(1, 3, 3), off(0, 3, 30), cut(1, 30, 12)], 'x', found)).toBe(true)
  expect(isKnown([cut(1, 3, 3), off(0, 3, 30)], 'x', found)).toBe(false)
  expect(isKnown([cut(1, 3, 3), off(nextPrimary, 3, 30), cut(1, 30, 12)], 'x', found)).toBe(true)
  expect(isKnown([off(0, 3, 3), cut(1, 3, 12)], 'y', found)).toBe(false)
})
