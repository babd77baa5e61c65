// What users wrote for the release 3dfa6047, and what it stored, keeps working. 3dfa6047/record.ts made the fixtures.
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { chooseScenarios } from '../../app/catalogue/catalogue.ts'
import { checkNames, readDefect } from '../../app/catalogue/defect.ts'
import { ownScenario } from '../../app/catalogue/own-scenario.ts'
import { buildProgram } from '../../app/cli/program.ts'
import { projectRoot } from '../../app/project.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { unpack } from './archive.ts'
import { faultsOf, haywire, listedBy, missing, resultsOf, targetAt, usagesOf, type Results } from './observe.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-released-'))
afterAll(() => rmSync(folder, { recursive: true }))
unpack('3dfa6047/fixtures.tar.gz', folder)
const { plans, runs, usages, listed } = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))
const outageCheck = 'outage-shorter-than-bound'
/** These count as not checked now: checks without a limit, and durability without data disks. */
const notChecked: Record<string, string[]> = {
  'runs/recording': [outageCheck, 'name="durability"'],
  'runs/data-loss': [outageCheck, 'writes-stall-shorter-than-bound'],
}
const byTarget = Object.groupBy(plans, ({ target }) => target)
const found = (pattern: string): string[] => globSync(pattern, { cwd: folder }).toSorted()

test.each(Object.keys(byTarget))('%s opens, and copies of the scenarios inject the same faults there', async path => {
  const target = await targetAt(projectRoot, join(folder, path))
  for (const { file, faults } of byTarget[path]) {
    const scenario = (await ownScenario(join(folder, file))).find(({ system }) => system === target.system)
    expect.soft(await faultsOf(projectRoot, target, scenario), file).toEqual(faults)
  }
})

test('that covers every scenario file and cluster folder', () => {
  expect(new Set(plans.map(({ file }) => file))).toEqual(new Set(found('scenarios/*/*.ts')))
  expect(missing(found('clusters/*'), Object.keys(byTarget))).toEqual([])
  expect(plans.flatMap(({ faults }) => faults).length).toBeGreaterThan(1000)
})

test('the target file of the Compose example opens', async () => {
  expect(await targetAt(projectRoot, join(folder, 'examples/compose/target.yaml'))).toMatchObject({
    system: 'described',
  })
})

test('every defect opens, and names checks and scenarios that exist', async () => {
  const defects = found('*/*/defects/*').map(path => readDefect(join(folder, path)))
  expect(defects.length).toBeGreaterThan(200)
  await expect(checkNames(defects)).resolves.toBeUndefined()
})

test('every command and flag is there', async () => {
  expect(usages).toContain('haywire run --target <value>')
  expect(missing(usages, usagesOf(await buildProgram()))).toEqual([])
})

test('`list --json` has every id', () => {
  const today = listedBy(projectRoot)
  for (const kind of ['scenarios', 'checks', 'faults'])
    expect.soft(missing(listed[kind], today[kind]), kind).toEqual([])
})

test('every scenario id chooses that scenario', async () => {
  for (const [system, scenarios] of Map.groupBy(listed.scenarios, ([, system]) => system)) {
    const ids = scenarios.map(([id]) => id)
    expect(new Set((await chooseScenarios(ids, system)).map(({ id }) => id))).toEqual(new Set(ids))
  }
})

test('`judge --check` accepts every check id', () => {
  const ids = [...new Set(listed.checks.map(([id]) => id))]
  const { stdout } = haywire(projectRoot, 'judge', join(folder, 'runs/recording'), ...ids.map(id => `--check=${id}`))
  expect(
    missing(
      ids,
      JSON.parse(stdout).map(({ check }) => check),
    ),
  ).toEqual([outageCheck]) // This run had no outage limit.
})

test('every fault id finds its kind, which healing an old journal relies on', () => {
  expect(missing(listed.faults, Object.keys(faultKinds))).toEqual([])
})

test.each(Object.keys(runs))('%s keeps its verdicts and JUnit names', run => {
  const now = resultsOf(projectRoot, join(folder, run))
  const unchecked = notChecked[run] ?? []
  expect(now.verdicts.filter(line => unchecked.some(check => line.includes(check)))).toEqual([])
  expect(without(unchecked, now)).toEqual(without([...unchecked, 'outage limit'], runs[run]))
})

/** Leaves out these checks, and the marks of those that are skipped. */
function without(checks: string[], { status, verdicts, junit }: Results): Results {
  const isKept = (line = ''): boolean => !checks.some(check => line.includes(check))
  return {
    status,
    verdicts: verdicts.filter(isKept),
    junit: junit.filter((line, index) => isKept(line === 'skipped' ? junit[index - 1] : line)),
  }
}
