// Shards split the scenarios over several machines, and merge into one run with nothing missing or counted twice.
import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { ExitError } from '../../../app/exit.ts'
import { mergeRuns } from '../../../app/run/merge.ts'
import { earlierTimes, shard, shareOf } from '../../../app/run/shard.ts'
import { readRuns, testedIn } from '../../../reports/acceptance/runs.ts'
import { glossary, temporaryFolder } from '../../reports/literal.ts'
import { synthetic, writeSynthetic, type Kind } from '../../reports/synthetic.ts'

const entries = ['a', 'b', 'c', 'd', 'e', 'f'].map(id => ({ id }) as CatalogueEntry)
const shares = (of: number, times = new Map<string, number>()): string[] =>
  Array.from({ length: of }, (_, index) =>
    shareOf(entries, { number: index + 1, of }, times)
      .map(({ id }) => id)
      .join(''),
  )

test('the parts are equally long, and each scenario is in one of them', () => {
  expect(shares(1)).toEqual(['abcdef'])
  expect(shares(2).join('').split('').sort().join('')).toBe('abcdef')
  expect(shares(2, new Map(Object.entries({ a: 50, b: 10, c: 10, d: 10, e: 10, f: 10 })))).toEqual(['a', 'bcdef'])
  expect(() => shares(7)).toThrow('there are only 6 scenarios')
})

test('a part is typed as 2/5', () => {
  expect(shard(' 2 / 5 ')).toEqual({ number: 2, of: 5 })
  for (const text of ['0/5', '6/5', '2', '2/', 'a/b', '1/0']) expect(() => shard(text)).toThrow('such as 2/5')
})

function runOf(name: string, kind: Kind, part?: string, target = 'ssm-1a2b3c4d'): string {
  const folder = join(temporaryFolder(), name)
  const made = synthetic(kind)
  const id = `ssm/${name}`
  writeSynthetic(folder, {
    ...made,
    events: made.events.map(event => ('scenario' in event ? { ...event, scenario: id } : event)),
    run: {
      ...made.run,
      target,
      scenarios: made.run.scenarios.map(scenario => ({
        ...scenario,
        id,
        ...(kind === 'inconclusive' && { spoiled: 'the host was late' }),
      })),
      outages: [],
      sightings: [],
      convergences: [],
      made: [],
      ...(part ? { shard: part } : {}),
    },
  })
  return folder
}

test('one run of all parts: the worst verdict, and each scenario’s own report', async () => {
  const parts = [runOf('one', 'pass', '1/2'), runOf('two', 'fail', '2/2')]
  const out = join(temporaryFolder(), 'merged')
  const { runDir, concluded } = await mergeRuns(parts, { out })
  expect(concluded).toMatchObject({ verdict: 'fail', exitCode: 1, takes: { 'ssm/one': '.', 'ssm/two': 'retakes/1' } })
  expect(concluded.shard).toBeUndefined()
  expect(existsSync(join(runDir, 'report.html'))).toBe(true)
  expect(globSync('**/junit.xml', { cwd: runDir })).toEqual(['junit.xml'])
  expect([...earlierTimes(out)]).toEqual([
    ['ssm/one', 120_000],
    ['ssm/two', 120_000],
  ])
})

test("each machine's reruns are in the merged run and its acceptance report", async () => {
  const parts = ['one', 'two'].map((name, index) => {
    const part = `${index + 1}/2`
    const folder = runOf(name, 'inconclusive', part)
    cpSync(runOf(name, 'pass', part), join(folder, 'retakes', '1'), { recursive: true })
    const ended = JSON.parse(readFileSync(join(folder, 'retakes', '1', 'run.json'), 'utf8')) as object
    const takes = { [`ssm/${name}`]: 'retakes/1' }
    writeFileSync(join(folder, 'conclusion.json'), JSON.stringify({ ...ended, takes }))
    return folder
  })
  const { runDir, concluded } = await mergeRuns(parts, { out: join(temporaryFolder(), 'merged') })
  const takes = { 'ssm/one': 'retakes/1', 'ssm/two': 'retakes/2/retakes/1' }
  expect(concluded).toMatchObject({ verdict: 'pass', takes })
  for (const [id, take] of Object.entries(takes))
    expect(readFileSync(join(runDir, take, 'history.jsonl'), 'utf8')).toContain(`"scenario":"${id}"`)
  const tested = testedIn(readRuns(new Map([['merged', runDir]]), glossary))
  expect(tested.map(({ id, decisive }) => [id, decisive.run.path, decisive.scenario.ending])).toEqual([
    ['ssm/one', 'merged/retakes/1', 'pass'],
    ['ssm/two', 'merged/retakes/2/retakes/1', 'pass'],
  ])
})

test('each machine has its own twin of the same cluster; another cluster is refused', async () => {
  const first = runOf('one', 'pass', '1/2')
  const out = join(temporaryFolder(), 'merged')
  await expect(mergeRuns([first, runOf('two', 'pass', '2/2', 'zstack-5e6f7a8b')], { out })).rejects.toThrow(
    'these are runs of different clusters: ssm, zstack',
  )
  const { concluded } = await mergeRuns([first, runOf('two', 'pass', '2/2', 'ssm-5e6f7a8b')], { out })
  expect(concluded.verdict).toBe('pass')
})

test('a missing shard, a repeated scenario or a different build is refused', async () => {
  const out = join(temporaryFolder(), 'merged')
  await expect(mergeRuns([runOf('one', 'pass', '1/3'), runOf('three', 'pass', '3/3')], { out })).rejects.toThrow(
    'the shard 2/3 is missing',
  )
  const twice = runOf('one', 'pass')
  await expect(mergeRuns([twice, runOf('one', 'fail')], { out })).rejects.toThrow('ssm/one ran in both')
  await expect(mergeRuns([out], { out })).rejects.toThrow('is not the folder of a finished run')
  const other = runOf('two', 'pass')
  const ended = JSON.parse(readFileSync(join(other, 'run.json'), 'utf8'))
  writeFileSync(join(other, 'run.json'), JSON.stringify({ ...ended, versions: { ...ended.versions, build: '8' } }))
  await expect(mergeRuns([twice, other], { out })).rejects.toThrow('these are runs of different builds: unnamed, 8')
  const damaged = runOf('damaged', 'pass')
  writeFileSync(join(damaged, 'run.json'), '{"scen')
  await expect(mergeRuns([twice, damaged], { out })).rejects.toThrow(ExitError)
  expect(existsSync(out)).toBe(false)
})
