// People may write either form of an id, and their own scenarios and checks keep their names.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test, onTestFinished } from 'vitest'
import { catalogue, chooseScenarios } from '../../app/catalogue/catalogue.ts'
import { checkNames, readDefect } from '../../app/catalogue/defect.ts'
import { perSystem } from '../../app/catalogue/per-system.ts'
import { printPlan } from './catalogue/print-plan.ts'
import { listCommand } from '../../app/cli/list.ts'
import { resolveChecks } from '../../app/cli/options.ts'
import { resolveArguments } from '../../app/cli/run.ts'
import { readTargetText, targetFileText } from '../../app/targets/target-file.ts'
import { knownTwin } from '../../app/targets/twins.ts'
import { ssmScenario } from '../../harness/compat/scenarios/ssm.ts'
import { defineCheck } from '../../harness/custom/define-check.ts'
import { displayId, plainIdsOf, storedId } from '../../harness/history/stored-ids.ts'
import { Story } from '../../harness/scenario/steps/story.ts'
import { systems } from '../../harness/systems/index.ts'
import { knownAs } from '../../reports/html/known-failures.ts'
import { ran } from '../reports/verdict/commands.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-ids-'))
afterAll(() => rmSync(folder, { recursive: true }))

const all = await catalogue()
const body = async () => {}
const ownCheck = defineCheck({ name: 'no-data-loss', description: 'Ours.', judge: () => undefined })
const oldIds = ['scenario', 'check', 'tolerance'].flatMap(kind => Object.keys(plainIdsOf(kind)))

test.each(Object.values(systems))('each plain check id leads back to the check of $name', ({ name, checks }) => {
  const ids = checks.map(check => check.name)
  expect(ids.map(id => storedId('check', displayId('check', id), name))).toEqual(ids)
})

test.each(['link-flaps', 'blips'].flatMap(name => [name, `any/${name}`, `scenarios/any/${name}.ts`]))(
  'run %s',
  async name => {
    expect(await chooseScenarios([name], 'described')).toMatchObject([{ id: 'any/blips' }])
  },
)

test.each(['generic', 'described'])('run %s, in the order of the stored ids', async system => {
  const chosen = await resolveArguments([system], { target: 'etcd', defect: [], without: ['no-split-brain'] })
  expect(chosen).toMatchObject({ names: [], without: ['one-holder-at-a-time'] })
  expect(chosen.all[0].id).toBe('any/blips')
})

test("a user's scenario may have the path of a renamed one", async () => {
  const path = 'scenarios/any/primary-power-loss.ts'
  mkdirSync(join(folder, 'scenarios/any'), { recursive: true })
  writeFileSync(join(folder, path), "export default { options: { title: 'Ours' }, async body() {} }")
  const before = process.cwd()
  process.chdir(folder)
  onTestFinished(() => process.chdir(before))
  expect(await chooseScenarios([path], 'described')).toMatchObject([{ id: 'any/primary-power-loss', title: 'Ours' }])
})

test("--without means the system's check, unless the user has one of that name", () => {
  expect(resolveChecks(['no-data-loss', 'views-agree'], 'zstack')).toEqual(['no-acknowledged-zone-lost', 'views-agree'])
  expect(resolveChecks(['no-data-loss'], 'zstack', [ownCheck])).toEqual(['no-data-loss'])
})

test("scenario options take plain ids, and a user's check does not replace the standard one", () => {
  const options = { title: 'Ours', systems: ['generic'], checks: ['no-failover-degradation', ownCheck] }
  const checks = ['last-failover-is-like-the-first', 'no-data-loss', 'no-acknowledged-record-lost']
  expect(perSystem({ options, body }, 'ours')).toMatchObject([
    { system: 'described', promises: expect.arrayContaining(checks) },
  ])
})

test('a released builder makes the same scenario from either form', () => {
  const built = id => ssmScenario('ssm/ours', { title: 'Ours', needs: [], checks: [id], waived: { [id]: 'why' } }, body)
  expect(built('no-data-loss')).toEqual(built('no-acknowledged-account-lost'))
})

test('an assertion is recorded under the stored id', async () => {
  const events = []
  const history = { append: event => events.push(event) }
  const story = new Story({
    scenario: 'ssm/ours',
    history,
    evidenceDir: folder,
    without: [],
    checks: systems.ssm.checks,
  })
  await story.expect('one is active', { check: 'no-split-brain', expected: 'one', look() {}, unreadable: 'no console' })
  expect(events).toMatchObject([{ check: 'one-active-at-a-time' }])
})

test('notApplicable takes either form, but not both', () => {
  const path = 'examples/compose/target.yaml'
  const read = keys => readTargetText(Buffer.from(`${readFileSync(path, 'utf8')}notApplicable: { ${keys} }\n`), path)
  const target = read('no-split-brain: a, service-stays: b')
  expect(target.notApplicable).toEqual({ 'one-holder-at-a-time': 'a', 'service-stays': 'b' })
  expect(targetFileText(target)).toContain('notApplicable:\n  no-split-brain: a\n  no-needless-failover: b\n')
  expect(() => read('no-split-brain: a, one-holder-at-a-time: b')).toThrow(
    'both `no-split-brain` and its old name `one-holder-at-a-time` are set; keep only `no-split-brain`',
  )
})

test('a defect takes either form, and a typo gets the plain id', async () => {
  const read = fields => {
    writeFileSync(join(folder, 'apply.sh'), '')
    const defect = { name: 'ours', system: 'ssm', nodes: 'all', description: 'Ours.', ...fields }
    writeFileSync(join(folder, 'defect.json'), JSON.stringify(defect))
    return readDefect(folder)
  }
  expect(read({ failsChecks: ['no-split-brain', 'views-agree'], scenarios: ['ssm/link-flaps'] })).toMatchObject({
    breaks: ['one-active-at-a-time', 'views-agree'],
    scenarios: ['ssm/blips'],
  })
  await expect(checkNames([read({ failsChecks: ['views-agre'] })])).rejects.toThrow('did you mean consistent-status?')
})

test('--known takes plain ids', () => {
  const entry = { scenario: 'ssm/link-flaps', check: 'No-Split-Brain', ticket: 'OPS-1' }
  expect(knownAs([entry], 'ssm/blips', 'one-active-at-a-time')).toBe(entry)
})

test.each(['etcd', 'keepalived', 'ssm-twin', 'zstack-twin', 'expressway-twin'])(
  'no old id in the plan for %s',
  async name => {
    const target = knownTwin(name).described()
    let plan = ''
    await printPlan(
      target,
      all.filter(({ system }) => system === target.system),
      line => (plan += `${line}\n`),
    )
    expect(plan).toContain('no-data-loss')
    expect(oldIds.filter(id => plan.includes(id))).toEqual([])
  },
)

test('list shows each plain id once, and has both forms in JSON', async () => {
  const text = (await ran(listCommand())).stdout
  expect([...oldIds, 'less-processor', 'described:'].filter(id => text.includes(id))).toEqual([])
  expect(text.match(/^ {2}no-split-brain:/gm)).toHaveLength(1)
  const listed = JSON.parse((await ran(listCommand(), '--system', 'generic', '--json')).stdout)
  expect(
    Object.values(listed)
      .flat()
      .map(({ id, name, displayId }) => `${id ?? name} ${displayId}`),
  ).toEqual(
    expect.arrayContaining([
      'any/blips any/link-flaps',
      'blips flap-links',
      'one-holder-at-a-time no-split-brain',
      'nobody-may-serve no-eligible-primary',
    ]),
  )
})
