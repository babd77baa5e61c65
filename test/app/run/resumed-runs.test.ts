// `haywire run PLAN --resume`: the cases that are left, the whole plan's exit code, and the runs that are refused.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { standingOf } from '../../../app/run/plan-standing.ts'
import { clusterIdentity, resumedRuns, targetDigestsOf, type NextRun } from '../../../app/run/resumed-runs.ts'
import { openContent, openTarget } from '../../../app/targets/open-target.ts'
import { planRunAt, type PlanRun } from '../../../reports/test-plan/earlier-runs.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { recordPlanRun, type LiteralCase } from '../../reports/test-plan/literal.ts'
import { loadTestPlan } from '../../../app/catalogue/test-plan/load.ts'
import { planWith } from '../catalogue/test-plan/plans.ts'
import { ResumablePlan } from '../../../app/cli/run/resume.ts'
import type { Options } from '../../../app/cli/run/options.ts'
import type { Defect } from '../../../app/catalogue/defect.ts'

const next: NextRun = { title: 'HA acceptance', cluster: ['lab', 'a', 'b'], without: [], strict: false }
const headOf = (folder: string) => planRunAt(folder) as PlanRun
const names = (runs: PlanRun[]) => runs.map(({ folder }) => basename(folder))

function rewrite(folder: string, change: (lines: string[]) => string[]): string {
  const path = join(folder, 'history.jsonl')
  writeFileSync(path, change(readFileSync(path, 'utf8').split('\n')).join('\n'))
  return folder
}

function recorded(parent: string, day: number, earlier: string[] = [], more = {}): string {
  const resumes = earlier.map(folder => ({ path: `../${basename(folder)}`, startedAt: headOf(folder).run.clock.utc }))
  return rewrite(recordPlanRun([{ id: '1' }], { parent, day }), ([first = '', ...rest]) => [
    JSON.stringify({ ...JSON.parse(first), cluster: next.cluster, resumes, ...more }),
    ...rest,
  ])
}

const [passed, failed] = [{ steps: ['pass'] }, { steps: ['fail'] }]
test.for([
  ['interrupted', [{ steps: ['unknown'], ending: 'interrupted' }], ['1'], 4],
  ['unattended', [{ ending: 'skipped' }], ['1'], 4],
  ['interrupted, then passed', [{ steps: ['unknown'], ending: 'interrupted' }, passed], [], 0],
  ['failed, then not selected', [failed, { chosen: false }], [], 1],
  ['failed, then passed', [failed, passed], [], 1],
  ['passed, then inconclusive', [passed, { steps: ['unknown'] }], ['1'], 4],
  ['passed, then edited', [passed, { chosen: false, digest: 'second' }], ['1'], 4],
  ['failed, then edited', [failed, { chosen: false, digest: 'second' }], ['1'], 1],
  ['failed, then declared not applicable', [failed, { notApplicable: 'No SAN', digest: 'second' }], [], 1],
] as [string, Partial<LiteralCase>[], string[], number][])('a case that was %s', ([, attempts, left, exitCode]) => {
  const folders = attempts.map((one, index) => recordPlanRun([{ id: '1', ...one }, { id: '2' }], { day: index + 1 }))
  expect(standingOf(folders, headOf(folders.at(-1) ?? '').plan)).toMatchObject({ left, exitCode })
})

test.for([
  ['a killed run keeps the cases that it had finished', ['run.json'], ['2', '3']],
  ['a killed run that has lost evidence keeps none', ['run.json', 'evidence/status.txt'], ['1', '2', '3']],
  ['a finished run whose history was cut keeps none', [], ['1', '2', '3']],
] as const)('%s', ([, removed, left]) => {
  const folder = rewrite(recordPlanRun([{ id: '1' }, { id: '2' }, { id: '3' }]), lines => [
    ...lines.slice(0, lines.findLastIndex(line => line.includes('"step":"case/2#')) + 1),
    '{"t":9',
  ])
  for (const file of removed) rmSync(join(folder, file))
  expect(standingOf([folder], headOf(folder).plan)).toMatchObject({ left, exitCode: 4 })
})

test('--json has the result of every case', () => {
  const folder = recordPlanRun([
    { id: '5.10', steps: ['fail'] },
    { id: '007', chosen: false },
  ])
  expect(standingOf([folder], headOf(folder).plan).cases).toMatchObject([
    { id: '5.10', result: 'fail' },
    { id: '007', result: 'not run' },
  ])
})

test('runs that continue each other are found from any of them, also after a move, and none may be missing', () => {
  const home = temporaryFolder()
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(home)
  onTestFinished(() => cwd.mockRestore())
  const [old, runs] = [join(home, 'old'), join(home, 'runs')]
  recorded(old, 1)
  recorded(old, 3, [recorded(old, 2)])
  recorded(old, 4, [], { cluster: ['other'] })
  expect(() => resumedRuns(true, next)).toThrow('has no run of "HA acceptance" on lab')
  renameSync(old, runs)
  renameSync(join(runs, 'day-2'), join(runs, 'monday'))
  for (const asked of [true, 'monday', join(runs, 'day-3')] as const)
    expect(names(resumedRuns(asked, next))).toEqual(['monday', 'day-3'])
  rmSync(join(runs, 'monday'), { recursive: true })
  expect(() => resumedRuns(true, next)).toThrow(
    'day-3 resumes the run day-2 of 2026-11-02T09:00:00.000Z, which is missing',
  )
})

test.for([
  [{}, { title: 'Other' }, 'it ran the plan "HA acceptance", not "Other"'],
  [{}, { cluster: ['lab', 'a', 'c'] }, 'it tested [lab, a, b], not [lab, a, c]'],
  [{}, { strict: true }, 'it ran without --strict'],
  [{ plan: { without: ['one-active-at-a-time'] } }, {}, 'it ran with --without no-split-brain'],
] as [object, object, string][])('a run that does not fit is refused: %j %j', ([then, now, why]) => {
  expect(() => resumedRuns(recorded(temporaryFolder(), 1, [], then), { ...next, ...now })).toThrow(why)
})

test('other machines or a planted defect make another cluster; a corrected command does not', () => {
  const lab = (container: string, isPrimary: string) => {
    const nodes = [{ name: 'a', container }, { container: 'b' }]
    const file = { name: 'lab', system: 'generic', nodes, endpoints: { web: 'http://NODE/' }, onNodes: { isPrimary } }
    return clusterIdentity(openContent(file, 'lab.yaml'), { defects: [] })
  }
  expect(lab('x', 'role')).toEqual(lab('x', 'role --short'))
  expect(lab('x', 'role')).not.toEqual(lab('y', 'role'))
  expect(clusterIdentity(openTarget('keepalived'), { defects: [{ name: 'deaf' }] })).toContain('--defect deaf')
})

test('the summary names a failure that an edit has replaced, and the edit', () => {
  const first = recordPlanRun([{ id: '1', steps: ['fail', 'unreached'], limits: { outageMs: 3000 } }])
  const second = recordPlanRun([{ id: '1', digest: 'second', limits: { outageMs: 30_000 } }], { day: 2 })
  expect(standingOf([first, second], headOf(second).plan).summary).toMatch(
    /failed earlier: Step 1 failed.*\n.*changed limits: outage 3s → 30s/,
  )
})

test.for([
  [{}, undefined],
  [{ limits: { outage: '9s' } }, 'limits'],
  [{ onNodes: { isPrimary: 'role --short' } }, 'commands'],
] as const)('the summary names an edit of the target: %j', ([edit, part]) => {
  const nodes = [{ container: 'a' }, { container: 'b' }]
  const file = {
    name: 'lab',
    system: 'generic',
    nodes,
    endpoints: { web: 'http://NODE/' },
    onNodes: { isPrimary: 'role' },
  }
  const folders = [file, { ...file, ...edit }].map((content, index) =>
    recorded(temporaryFolder(), index + 1, [], { targetDigests: targetDigestsOf(openContent(content, 'lab.yaml')) }),
  )
  const { summary } = standingOf(folders, headOf(folders[0] ?? '').plan)
  expect(/the target's (.*) were edited/.exec(summary)?.[1]).toBe(part)
})

test('the summary has the reservations that the report will have', () => {
  const first = recordPlanRun([
    { id: '1', version: '1.0' },
    { id: '2', steps: ['error'] },
    { id: '3', chosen: false },
  ])
  const second = recordPlanRun(
    [
      { id: '1', chosen: false },
      { id: '2', version: '2.0', build: '7' },
    ],
    { day: 2 },
  )
  expect(standingOf([first, second], headOf(second).plan).summary.split('\n').slice(-3)).toEqual([
    '  reservation: 2 Title of 2: the product answered with an error in run R1: Error: no peer',
    '  reservation: 3 Title of 3: It was removed from the plan',
    '  reservation: Case 1: passed on 1.0, but the last run tested 2.0 (build 7)',
  ])
})

test('the command that repeats a case resumes its run, unless a defect was planted', async () => {
  const usual = openTarget('keepalived')
  const all = await loadTestPlan(
    planWith(...[1, 2].map(id => `id: ${id}, scenario: any/primary-power-loss`)),
    usual.described,
  )
  const options = { target: 'keepalived', language: 'en', build: '7' } as Options
  const commandWith = (defects: Defect[]) =>
    ResumablePlan.of({ options, names: ['plan.yaml'], usual, all, defects, without: [] })?.repeatCommand(
      'runs/first',
      all.slice(1),
    )
  expect(commandWith([])).toBe('npx haywire run plan.yaml --target keepalived --build 7 --case 2 --resume runs/first')
  expect(commandWith([{ name: 'deaf' } as Defect])).toBeUndefined()
})
