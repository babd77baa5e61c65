// Reading a plan file, choosing its cases, and refusing its mistakes.
import { readFileSync, rmSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { expect, test, vi } from 'vitest'
import { argumentsOf } from '../../../../app/catalogue/catalogue.ts'
import { printPlan } from '../print-plan.ts'
import { isPlanFile, plannedScenarios, testPlanOf, withTestPlan } from '../../../../app/catalogue/test-plan/in-run.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { resolveArguments } from '../../../../app/cli/run.ts'
import { allSecretsOf } from '../../../../harness/access/secrets.ts'
import { testPlanEvent } from '../../../../harness/history/schema/test-plan.ts'
import { limitsFor } from '../../../../harness/scenario/scenario.ts'
import { faultKinds } from '../../../../harness/systems/index.ts'
import { caseWith, fileWith, lab, labText, planWith } from './plans.ts'

const checks = 'title: Check, steps: [{ check: status }]'
const cases = [
  'id: 5.10, title: Stop, limits: { outage: 30s }, steps: [{ fault: stop, on: primary, as: old }]',
  'id: 5.1, title: Start, continues: true, covers: R1, steps: [{ heal: old, expected: It rejoins }]',
  `id: 1e3, continues: true, ${checks}`,
  'id: 007, scenario: any/primary-power-loss, limits: { outage: 2min }',
  'id: ../x y, scenario: primary-power-loss',
  'id: no, title: SAN, notApplicable: There is none',
]

test('cases keep their order, ids and limits, and two may name the same scenario', async () => {
  const file = planWith(...cases)
  const scenarios = await loadTestPlan(file, lab)
  const target = { ...lab, bounds: { outageMs: 5000 } }
  expect(scenarios.map(one => [one.id, one.testPlan?.cases, limitsFor(one, target).bounds.outageMs])).toEqual([
    ['case/5.10', ['5.10', '5.1', '1e3'], 30_000],
    ['case/007', ['007'], 120_000],
    [expect.stringMatching(/^case\/x-y-\w{6}$/), ['../x y'], 5000],
  ])
  expect(argumentsOf(scenarios)).toEqual([file])
})

test('a continuing case may add a limit, unless that would judge an earlier fault as well as its own', async () => {
  const stops = 'title: Stop, steps: [{ fault: stop, on: primary, for: 1min }]'
  const second = `id: 2, continues: true, limits: { outage: 5s }, ${stops}`
  expect((await loadTestPlan(planWith(`id: 1, ${checks}`, second), lab))[0]?.statedLimits).toEqual({ outageMs: 5000 })
  await expect(loadTestPlan(planWith(`id: 1, ${stops}`, second), lab)).rejects.toThrow('share their limits')
})

test("a plan's own fault must run on a machine of the target", async () => {
  const fault = '{ do: { command: ./down, on: swich }, prove: ./is-down, undo: ./up }'
  const file = fileWith(`plan: P\nfaults: { port: ${fault} }\ncases: [{ id: 1, ${checks} }]`)
  await expect(loadTestPlan(file, lab)).rejects.toThrow('line 2: faults.port.do.on: must be one of a, b, c, switch')
})

test("a case may name a scenario's file, relative to the plan", async () => {
  const own = fileWith(readFileSync('examples/power-loss.ts'), 'mine.ts')
  const [scenario] = await loadTestPlan(planWith(`id: 1, scenario: ../${basename(dirname(own))}/mine.ts`), lab)
  expect(scenario).toMatchObject({ id: 'case/1', file: own, needs: expect.arrayContaining(['power']) })
})

test('--case adds the cases that one continues, and the history lists all', async () => {
  const file = planWith(...cases)
  const scenarios = await loadTestPlan(file, lab, ['007,5.1'])
  const event = testPlanEvent.parse({ t: 0, ...testPlanOf(scenarios)?.event })
  expect(event.cases.map(({ chosen }) => chosen)).toEqual([true, true, false, true, false, false])
  expect(event.cases[1]).toEqual({
    id: '5.1',
    title: 'Start',
    covers: ['R1'],
    scenario: 'case/5.10',
    digest: expect.any(String),
    chosen: true,
    steps: [{ number: 1, title: 'Heal old', expected: 'It rejoins', digest: expect.any(String) }],
  })
  expect(argumentsOf(scenarios).join(' ')).toBe(`${file} --case 5.10 --case 5.1 --case 007`)
})

test('the runner needs no plan file, and knows the secrets of the plan', async ({ onTestFinished }) => {
  vi.stubEnv('PLAN_PW', 'swordfish')
  onTestFinished(() => void vi.unstubAllEnvs())
  const file = caseWith("do: { command: ./login, answers: { 'Password:': 'env:PLAN_PW' }, expect: Welcome }")
  const target = JSON.parse(JSON.stringify(withTestPlan(lab, await loadTestPlan(file, lab))))
  rmSync(file)
  expect((await plannedScenarios(target)).map(({ id }) => id)).toEqual(['case/1'])
  expect(allSecretsOf(target)).toContain('swordfish')
})

test("a case's digest changes with its content, but not with how the file is saved", async () => {
  const text = `plan: P\nlimits: { outage: 9s }\ncases:\n  - { id: 1, ${checks} }\n`
  const digestOf = async (content: string | Buffer) =>
    testPlanOf(await loadTestPlan(fileWith(content), lab))?.event.cases[0]?.digest
  const fromWindows = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n').replace('steps', 'Steps')}`, 'utf16le')
  expect(await digestOf(fromWindows)).toBe(await digestOf(text))
  const reworded = text.replace('Check', 'Look, covers: R1').replace('status', 'status, title: T, expected: E')
  expect(await digestOf(reworded)).toBe(await digestOf(text))
  expect(await digestOf(text.replace('status', 'status, on: a'))).not.toBe(await digestOf(text))
  expect(await digestOf(text.replace('9s', '90s'))).not.toBe(await digestOf(text))
})

test.for([
  ['falt: stop', 'falt: unknown key; did you mean fault?'],
  ['fault: poweroff, on: a', 'fault: unknown fault "poweroff"; did you mean power-off?'],
  ['fault: stop', 'on: is missing; name a node, or a role such as primary'],
  ['fault: stop, on: primry', 'on: unknown node, site or role "primry"; did you mean primary?'],
  ['fault: stop, on: witness', 'on: no node is left for "witness" at this step'],
  ['fault: stop, on: a, as: b', 'as: b is a node, a site or a role already; choose another name'],
  ['fault: stop, on: a, for: 30', 'for: 30 has no unit'],
  ['fault: stop, on: a, within: 5s', 'within: does not apply to this `fault`'],
  ['fault: stop, on: all, service: moves', 'service: no node is left to which the service could move'],
  ['fault: kill-process, on: a', 'with.process: is missing'],
  [
    'fault: isolate, on: a, with: { network: sync }',
    'with.network: unknown parameter "network"; did you mean networks?',
  ],
  ['fault: isolate, on: a, with: { networks: snyc }', 'with.networks: unknown network "snyc"; did you mean sync?'],
  ['heal: a', 'heal: no fault is in effect here'],
  ['fault: stop, on: a; heal: b', 'heal: no fault is in effect on b here'],
  ['fault: stop, on: a, as: first; heal: frist', 'heal: unknown fault in effect "frist"; did you mean first?'],
  ['check: hostname, expect: web', 'expect: unknown key; put it inside `check`'],
  ['check: { command: hostname }, expected: web', 'expected: is only shown, so any output would pass'],
  ["check: { command: ls, absent: 'FAIL|ERROR' }", 'check.absent: is plain text, not a pattern'],
  ["do: { command: ls, absent: 'node.*down' }", 'do.absent: is plain text, not a pattern'],
  ['fault: power-off, on: primary, as: old; check: status, on: old', 'on: old is powered off at this step'],
  ['fault: power-off, on: b; do: ls, on: [a, b]', 'on: b is powered off at this step'],
  ['check: statsu', 'check: unknown check of the target "statsu"; did you mean status?'],
  ['check: { command: ls, expcet: x }', 'check.expcet: unknown key; did you mean expect?'],
  ['check: { command: ls, exitCode: 999x }', 'check.exitCode: must be 0 to 123'],
  ['remember: users, from: who; compare: user', 'compare: unknown remembered value "user"; did you mean users?'],
] as const)('the step %s is refused', async ([steps, mistake]) => {
  const index = steps.split('; ').length - 1
  await expect(loadTestPlan(caseWith(steps), lab)).rejects.toThrow(
    `line ${6 + index}: case 1, step ${index + 1}, ${mistake}`,
  )
})

test.for([
  [`id: tc-1, ${checks}`, 'id: an earlier case has the id tc-1 too'],
  ['id: 2, title: T, steps: [{ do: ls }, { wait: 5s }]', 'steps: the case verifies nothing'],
  ['id: 2, title: T, steps: [{ do: ls, check: status }]', 'step 1: has both `do` and `check`'],
  ['id: 2, scenario: any/swichover', 'scenario: unknown scenario "any/swichover"; did you mean any/switchover?'],
  ['id: 2, scenario: ssm/teardown', 'scenario: ssm/teardown does not run on the system generic'],
  ['id: 2, scenario: any/switchover, continues: true', 'continues: needs `steps` in this case'],
  [`id: 2, limits: { outtage: 5s }, ${checks}`, 'limits.outtage: unknown key; did you mean outage?'],
  [`id: 2, limits: { sipFailover: 5s }, ${checks}`, 'limits.sipFailover: no check of this system applies that limit'],
  [`id: 2, continues: true, limits: { outage: 5s }, ${checks}`, 'limits: cases that continue each other share their'],
] as const)('the case %s is refused', async ([second, mistake]) => {
  await expect(loadTestPlan(planWith(`id: TC-1, limits: { outage: 9s }, ${checks}`, second), lab)).rejects.toThrow(
    `line 4: case ${second.split(/[ ,]/)[1]}, ${mistake}`,
  )
})

test.for([
  ['#'.repeat(600_000), 'is larger than the limit of 512 KiB'],
  [labText, 'is a target file, not a test plan'],
] as const)('the wrong file is refused (%$)', async ([content, mistake]) => {
  await expect(loadTestPlan(fileWith(content), lab)).rejects.toThrow(mistake)
})

test.for([
  ['check: status', { case: ['11'] }, '--case: unknown case "11"; did you mean 1?'],
  ['check: status', { workers: 2 }, 'a test plan runs in its order on one cluster'],
  ['fault: wipe-node, on: standby', {}, "case/1 deletes a standby's data: to run it on lab, add --destroy"],
  ['fault: kernel-crash, on: a', { case: ['1'] }, 'allow that with `capabilities.kernel: true`'],
] as [string, object, string][])('a run of %s with %o is refused', async ([steps, options, why]) => {
  const asked = { target: fileWith(labText, 'lab.yaml'), defect: [], without: [], ...options }
  await expect(resolveArguments([caseWith(steps)], asked)).rejects.toThrow(why)
})

test.for([
  'check: { command: ls | grep -q x }, expected: It has x',
  'check: { command: ./licensed, exitCode: 0 }, expected: It is licensed',
  'fault: power-off, on: primary; check: status, on: [primary, a]',
  'fault: stop, on: a; check: status, on: a',
])('%s is valid', async steps => {
  expect(await loadTestPlan(caseWith(steps), lab)).toHaveLength(1)
})

test('a plan that Notepad has saved is a plan', () => {
  expect(['plan.yaml.txt', 'plan.txt'].map(isPlanFile)).toEqual([true, false])
})

test("--plan shows a source once, a deadline in whole units, and a released kind's `by`", async ({
  onTestFinished,
}) => {
  const powerOffKind = faultKinds['power-off']
  const { plan } = powerOffKind
  Object.assign(powerOffKind, { plan: undefined, by: () => 'the switch' })
  onTestFinished(() => void Object.assign(powerOffKind, { plan, by: undefined }))
  const file = caseWith('fault: power-off, on: a; title: T, check: { clientCommand: ./ask $HAYWIRE_NODE }, on: a')
  const lines: string[] = []
  await printPlan(lab, await loadTestPlan(file, lab), line => lines.push(line.trim()))
  expect(lines.filter(line => /ask |the switch|its deadline/.test(line))).toEqual([
    'by:   the switch',
    expect.stringMatching(/is \d+min( \d+s)?$/),
    'by:   for a, on the test host: ./ask $HAYWIRE_NODE',
  ])
})
