// `haywire run --resume` for a suite: what runs, which attempt counts, and what every reader of the folder then says.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import type { CatalogueEntry } from '../../../../app/catalogue/catalogue.ts'
import { judgeCommand } from '../../../../app/cli/judge.ts'
import type { Options } from '../../../../app/cli/run/options.ts'
import { ResumableSuite } from '../../../../app/cli/run/suite.ts'
import { glossary } from '../../../../app/run/glossary.ts'
import { mergeRuns } from '../../../../app/run/merge.ts'
import { writeConclusion, type ConcludedRun } from '../../../../app/run/reruns.ts'
import { portableDigestsOf } from '../../../../app/run/resumed-runs.ts'
import { openContent, type OpenTarget } from '../../../../app/targets/open-target.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { acceptanceDecisionOf } from '../../../../reports/acceptance/decision.ts'
import { filesIn } from '../../../../reports/acceptance/evidence-list.ts'
import { readRuns, testedIn } from '../../../../reports/acceptance/runs.ts'
import { filesBeforeResume } from '../../../../reports/before-resume.ts'
import { writeConcludedReports } from '../../../../reports/index.ts'
import { readRun } from '../../../../reports/run-file.ts'
import { endText } from '../../../../reports/terminal/end-text.ts'
import { openConcluded } from '../../../../reports/verdict/open-run.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { ran } from '../../../reports/verdict/commands.ts'
import { evidencePath, recordRun, rewrite, type Happened } from '../../../reports/verdict/runs.ts'

interface Command extends Happened {
  options?: Partial<Options>
  selected?: string[]
  target?: object
  versions?: string[]
  file?: string
  killed?: boolean
}

const [a, b] = ['ssm/a', 'ssm/b']
const failed = { found: [17] }
const repeatA = { selected: [a], options: { case: [a] } }
let minute = 0

beforeEach(() => {
  const quiet = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  return () => quiet.mockRestore()
})

function lab(more = {}, path = 'lab.yaml'): OpenTarget {
  const nodes = [{ container: 'a' }, { container: 'b' }]
  return openContent({ name: 'lab', system: 'generic', nodes, endpoints: { web: 'http://NODE/' }, ...more }, path)
}

function open(
  out: string,
  { options, selected = [a, b], target, file = 'built-in', expected }: Command = {},
): Promise<ResumableSuite> {
  const all = selected.map(id => ({ id, title: id, covers: [] as string[], file }) as CatalogueEntry)
  const given = { target: 'lab.yaml', resume: true, workers: 1, out, ...options } as Options
  const expectedFailures = expected?.map(check => ({ scenario: a, check, reason: 'OPS-7' }))
  return ResumableSuite.of(
    { options: given, names: [], usual: lab(target), all, defects: [], without: [], expectedFailures },
    all,
  )
}

/** Each command gets through the first scenario that it chooses. */
async function after(commands: Command[], out = join(temporaryFolder(), 'run')): Promise<string> {
  for (const command of commands) {
    const suite = await open(out, command)
    const part = recordRun({ id: suite.choose()[0]?.id, ...command }, suite.folder ? suite.addPart() : out)
    rewrite(part, text => withLineage(text, suite, command))
    if (command.killed) kill(part)
    else {
      const last = readRun(part)
      const { run } = openConcluded(out, glossary(), { concluding: { last } })
      writeConclusion(out, {
        ...run,
        shard: suite.suite.shard,
        ...suite.commandsAfter(run.scenarios, out),
      } as ConcludedRun)
    }
  }
  return out
}

function withLineage(
  text: string,
  { suite, cluster, targetDigests, earlier }: ResumableSuite,
  { versions = ['1'] }: Command,
): string {
  const resumes = earlier.length > 0 ? earlier.map(({ run }) => ({ path: '', startedAt: run.clock.utc })) : undefined
  const clock = { monotonicNs: '0', utc: new Date(Date.UTC(2026, 10, 1, 0, minute++)).toISOString() }
  return text
    .replace(/.*/, head => JSON.stringify({ ...JSON.parse(head), clock, suite, cluster, targetDigests, resumes }))
    .replace('"twin":true', '"twin":false')
    .replace('{"t":20000,"type":"scenario"', `$&,"productVersions":${JSON.stringify(versions)}`)
}

function kill(part: string): void {
  rmSync(join(part, 'run.json'))
  rewrite(part, text => `${text.slice(0, text.indexOf('{"t":20000,"type":"scenario"'))}{"t":2é`)
}

const build2 = { options: { build: '2' } }
const listed = { expected: ['no-acknowledged-account-lost'] }
const tighter = { target: { limits: { outage: '9s' } } }
test.for<[string, Command[], number, string[], string[]]>([
  ['half done', [{}], 4, [b], []],
  ['done in two commands', [{}, {}], 0, [], []],
  ['interrupted', [{ interrupted: true }, {}, {}], 0, [], []],
  ['interrupted, then narrowed', [{ interrupted: true }, { selected: [b] }], 4, [a], []],
  ['widened', [{ selected: [a], ...failed }, {}], 1, [], []],
  ['killed twice', [{ killed: true }, {}, { killed: true }, {}], 0, [], []],
  ['killed while it repeated a pass', [{}, {}, { ...repeatA, killed: true }], 4, [], []],
  ['inconclusive, then passed', [{ found: null }, {}, {}], 0, [], []],
  ['inconclusive, then continued with a budget', [{ found: null }, { options: { budget: 9 } }], 4, [], []],
  ['failed, then passed', [failed, {}, repeatA], 1, [], [a]],
  ['passed, then failed', [{}, {}, { ...repeatA, ...failed }], 1, [], [a]],
  ['killed after a failure', [{ ...failed, killed: true }, {}, {}], 1, [], [a]],
  ['interrupted after a failure', [{ ...failed, interrupted: true }, {}, {}], 1, [], [a]],
  ['not healed, then passed', [{ unhealed: ['cut'] }, {}, repeatA], 1, [], [a]],
  ['failed, then begun on another build', [failed, {}, build2], 4, [b], []],
  ['failed, then passed on another build', [failed, {}, build2, build2], 0, [], []],
  ['failed, and not repeated on another build', [failed, { ...build2, selected: [b] }], 1, [a], []],
  ['continued on another version', [{}, { versions: ['2'] }], 4, [a], []],
  ['failed, then passed on another version', [failed, {}, { ...repeatA, versions: ['2'] }], 4, [b], []],
  ['failed, then passed with a version unread', [{ ...failed, versions: ['1', '1 build 7'] }, {}, repeatA], 1, [], [a]],
  [
    'failed as expected, then passed',
    [{ ...failed, ...listed }, { selected: [b] }, { ...repeatA, ...listed }],
    0,
    [],
    [a],
  ],
  ['failed as expected, then passed without that entry', [{ ...failed, ...listed }, {}, {}], 1, [], [a]],
  ['failed, then failed with a new entry', [failed, {}, { ...repeatA, ...failed, ...listed }], 1, [], []],
  ['failed, then passed with other limits', [failed, {}, tighter], 1, [b], [a]],
])('a suite that was %s', async ([, commands, exitCode, left, flaky]) => {
  const folder = await after(commands)
  const { run } = openConcluded(folder, glossary())
  expect({ ...run, flaky: run.scenarios.flatMap(one => (one.flaky ? one.id : [])) }).toMatchObject({
    exitCode,
    left,
    flaky,
  })
  expect(readRun(folder, 'conclusion.json').exitCode).toBe(exitCode)
  const runs = readRuns(new Map([['run', folder]]), glossary())
  expect(acceptanceDecisionOf(testedIn(runs), runs, []).decision === 'refused').toBe(exitCode !== 0)
  await writeConcludedReports(folder, glossary())
  expect(/<(failure|error) /.test(readFileSync(join(folder, 'junit.xml'), 'utf8'))).toBe(exitCode !== 0)
  expect((await ran(judgeCommand(), folder)).code === 0).toBe(exitCode === 0)
})

const unclear: HistoryEvent = {
  t: 19_000,
  type: 'step',
  step: 'ssm/a#9',
  phase: 'end',
  title: 'show sync',
  outcome: 'unknown',
  unseen: true,
  unclear: true,
  seenLast: 'Active (degraded)',
}

test.for<[string, Command, boolean]>([
  ['Ctrl-C', { interrupted: true }, false],
  ['a kill', { killed: true }, false],
  ['an overloaded host', { found: null, spoiled: 'busy' }, false],
  ['data that could not be read back', { found: null }, true],
  ['an unclear answer before Ctrl-C', { interrupted: true, more: [unclear] }, true],
])('whether a pass after %s has a reservation', async ([, first, isReserved]) => {
  const folder = await after([first, {}, {}])
  const runs = readRuns(new Map([['run', folder]]), glossary())
  await writeConcludedReports(folder, glossary())
  const { run } = openConcluded(folder, glossary())
  const texts = [
    endText(folder, run),
    ...['junit.xml', 'summary.md'].map(name => readFileSync(join(folder, name), 'utf8')),
  ]
  expect([
    acceptanceDecisionOf(testedIn(runs), runs, []).findings.some(({ kind }) => kind === 'unexplained attempt'),
    ...texts.map(text => text.includes('the cluster may be the cause')),
  ]).toEqual(Array(4).fill(isReserved))
})

test('with --strict, a pass does not replace an unclear answer', async () => {
  const strict = { strict: true, options: { strict: true } }
  const exitAfter = async (first: Command): Promise<number> =>
    openConcluded(await after([{ ...first, ...strict }, strict, { ...strict, selected: [b] }]), glossary()).run.exitCode
  expect([await exitAfter({ found: null }), await exitAfter({ found: null, more: [unclear] })]).toEqual([0, 4])
})

test('one command repeats what failed, and one continues with the rest', async () => {
  const folder = await after([{ ...failed, options: { budget: 9 } }])
  expect(readRun(folder, 'conclusion.json')).toMatchObject({
    rerun: `npx haywire run --target lab.yaml --budget 9min --case ssm/a --resume ${folder}`,
    resume: `npx haywire run --target lab.yaml --budget 9min --resume ${folder}`,
  })
})

test.for([
  [true, 4],
  [false, 0],
])('a skipped scenario counts by the command that added it: named %s, exit %s', async ([askedByName, exitCode]) => {
  const id = 'ssm/c'
  const folder = await after([{ selected: [a] }, { selected: [a, b, id] }])
  rewrite(join(folder, 'retakes/1'), text =>
    text
      .replace('"askedByName":true', `"askedByName":${askedByName}`)
      .replace(/"plan":\{"scenarios":\[/, `$&${JSON.stringify({ id, title: id, covers: [] })},`)
      .replace(/"type":"end".*?"scenarios":\[/, `$&${JSON.stringify({ id, ending: 'skipped', why: 'no power' })},`),
  )
  expect(openConcluded(folder, glossary(), { concluding: {} }).run).toMatchObject({ exitCode, left: [] })
})

test('the writes of a killed attempt, which nobody read back, are not among the figures', async () => {
  const { made } = openConcluded(await after([{ found: null, killed: true }, {}, {}]), glossary()).run
  expect(made).toMatchObject([{ acknowledged: 4, lost: [] }])
})

test('every report says that a scenario is flaky', async () => {
  const folder = await after([failed, {}, repeatA])
  await writeConcludedReports(folder, glossary())
  for (const file of ['report.html', 'junit.xml', 'summary.md', 'metrics.prom'])
    expect(readFileSync(join(folder, file), 'utf8'), file).toMatch(/flaky/i)
})

test("an edit of a user's scenario outdates its pass, and other line endings do not", async () => {
  const own = { selected: [a], file: join(temporaryFolder(), 'own.ts') }
  writeFileSync(own.file, 'one\n')
  const folder = await after([own])
  writeFileSync(own.file, 'one\r\n')
  expect((await open(folder, own)).choose()).toEqual([])
  writeFileSync(own.file, 'two\n')
  expect((await open(folder, own)).choose()).toMatchObject([{ id: a }])
})

test('a target is the same in another folder', () => {
  const at = (path: string) => portableDigestsOf({ ...lab({}, path), name: path })
  expect(at(join(temporaryFolder(), 'lab.yaml'))).toEqual(at(join(temporaryFolder(), 'lab.yaml')))
})

test('resuming a moved run finds the copy that continued it, with its failure', async () => {
  const first = await after([{}])
  const copy = await after([{ ...failed, options: { resume: first } }], `${first}-copy`)
  renameSync(first, `${first}-moved`)
  const suite = await open('', { options: { resume: `${first}-moved`, out: undefined } })
  expect(await suite.asItStands()).toMatchObject({ runDir: copy, result: { exitCode: 1, left: [] } })
})

test('merged shards keep a flaky scenario and its attempts', async () => {
  const shard = (number: number) => ({ options: { shard: { number, of: 2 } } })
  const flaky = await after([
    { selected: [a], ...failed, ...shard(2) },
    { selected: [a], options: { ...shard(2).options, case: [a] } },
  ])
  const out = join(temporaryFolder(), 'merged')
  const { concluded } = await mergeRuns([await after([{ selected: [b], ...shard(1) }]), flaky], { out })
  const attempts = [
    { folder: 'retakes/1', verdict: 'fail' },
    { folder: 'retakes/1/retakes/1', verdict: 'pass' },
  ]
  for (const run of [concluded, openConcluded(out, glossary()).run])
    expect(run).toMatchObject({ exitCode: 1, scenarios: [{ id: b }, { flaky: true, attempts }] })
})

test.for<[Command, string | undefined, string]>([
  [{ options: { strict: true } }, undefined, 'it ran without --strict'],
  [{ options: { shard: { number: 1, of: 2 } } }, undefined, 'it ran without --shard'],
  [{ target: { name: 'other' } }, undefined, 'it tested [lab'],
  [{}, evidencePath, 'evidence file missing'],
  [{}, 'retakes/1', 'the part of the run that started at'],
  [{}, 'retakes/2', 'the folder retakes/2 with the scenario ssm/b is missing'],
])('it is not resumed with %j or without %s', async ([command, removed, why]) => {
  const folder = await after([{}, { found: null }, {}])
  if (removed) rmSync(join(folder, removed), { recursive: true })
  await expect(open(folder, command)).rejects.toThrow(why)
})

test('it is not resumed without its build, or with a scenario that only has the same name', async () => {
  await expect(open(await after([{ ...failed, ...build2 }]), repeatA)).rejects.toThrow('it ran with --build 2')
  const [db, web] = ['db', 'web'].map(text => {
    const file = join(temporaryFolder(), 'smoke.ts')
    writeFileSync(file, text)
    return { selected: [a], file }
  })
  await expect(open(await after([{ ...failed, ...db }]), web)).rejects.toThrow(`under the same id as ${web.file}`)
})

test('a strict merge is rerun strictly, and is not resumed with a weaker verdict', async () => {
  const out = join(temporaryFolder(), 'merged')
  const { concluded } = await mergeRuns([await after([{ selected: [a], ...failed, ...listed }])], { out, strict: true })
  expect(concluded).toMatchObject({ exitCode: 1, rerun: 'npx haywire run --target lab.yaml --strict ssm/a' })
  await expect(open(out, repeatA)).rejects.toThrow('its verdict was given with --strict')
})

test('a dry run leaves a killed run as it is', async () => {
  const folder = await after([{ killed: true }])
  const before = filesIn(folder)
  expect((await open(folder, { options: { plan: true } })).choose()).toHaveLength(2)
  expect(filesIn(folder)).toEqual(before)
})

test('every file from before a resume can still be verified', async () => {
  const folder = await after([failed])
  await writeConcludedReports(folder, glossary())
  const read = (path: string) => readFileSync(join(folder, path), 'utf8')
  const known = filesIn(folder).files
  const before = known.map(path => [path, read(path)])
  await writeConcludedReports(await after([{}, repeatA], folder), glossary())
  const now = filesBeforeResume(filesIn(folder).files, known) ?? []
  expect([...now].map(([path, today]) => [path, read(today)])).toEqual(before)
})
