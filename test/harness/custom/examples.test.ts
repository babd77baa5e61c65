// The examples work from a user's own folder, and the manual shows them as they are.
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ownScenario, requireSound } from '../../../app/catalogue/own-scenario.ts'
import { printPlan } from '../../app/catalogue/print-plan.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import { sameConfiguration } from '../../../examples/checks.ts'
import { hideFile } from '../../../examples/hide-file.ts'
import { customKind } from '../../../harness/faults/custom.ts'
import { viewOf } from '../checks/literal.ts'
import { inject, noSandbox, sandbox } from '../faults/sandbox.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const sources = globSync('examples/*.ts').map(path => ({ path, text: readFileSync(path, 'utf8') }))

async function planOf(file: string): Promise<string> {
  const folder = temporaryFolder()
  cpSync('examples', folder, { recursive: true })
  const { described: target } = openTarget('keepalived')
  const scenarios = (await ownScenario(join(folder, file)))?.filter(({ system }) => system === target.system) ?? []
  await requireSound(target, scenarios)
  const lines: string[] = []
  await printPlan(target, scenarios, line => lines.push(line))
  return lines.join('\n')
}

test('the first scenario is planned', async () => {
  expect(await planOf('power-loss.ts')).toMatch(/fault +on web-1: .*\n(.*\n)* +heal +on web-1/)
})

test("the plan shows a user's fault with its commands, and the observations", async () => {
  const plan = await planOf('error-page.ts')
  expect(plan).toMatch(/by: +as root on web-1: sed -i 's\/return 200\/return 503\/'/)
  expect(plan).toMatch(/undo: as root on web-1: sed -i 's\/return 503\/return 200\/'/)
  expect(plan).toContain('observation "configuration"')
})

test('two checks with one name are refused', async () => {
  const file = join(temporaryFolder(), 'twice.ts')
  writeFileSync(
    file,
    `import { defineCheck, scenario } from 'haywire'
const check = () => defineCheck({ name: 'mine', description: 'All is well.', judge: () => undefined })
export default scenario({ title: 'Twice', checks: [check(), check()] }, async () => {})`,
  )
  await expect(ownScenario(file)).rejects.toThrow('two of `checks` have the name "mine". Rename one.')
})

test.each([
  [['1', '1'], 'pass'],
  [['1', '2'], 'fail'],
  [['1'], 'unknown'],
  [[], 'unknown'],
])('the example check judges the checksums %j as %s', (values, verdict) => {
  const probe = 'observation "configuration"'
  const samples = values.map((value, t) => ({ t, type: 'sample' as const, probe, node: `web-${t}`, value }))
  expect(sameConfiguration.judge(viewOf({}, samples)).verdict).toBe(verdict)
})

test.skipIf(noSandbox)(`the example fault hides a file with an awkward name and restores it${noSandbox}`, async () => {
  const { access, sh } = await sandbox()
  await sh(`echo kept > "/run/it's here"`)
  const lease = await inject(access, customKind, hideFile('primary-node', "/run/it's here"))
  expect(await sh('ls /run/it*')).toBe("/run/it's here.hidden")
  await lease.heal()
  expect(await sh(`cat "/run/it's here"`)).toBe('kept')
})

test('the examples import only entry points and each other', () => {
  const imported = sources.flatMap(({ text }) => Array.from(text.matchAll(/ from '([^']+)'/g), ([, name = '']) => name))
  expect(imported.filter(name => !/^(haywire(\/faults|\/checks)?|\.\/[\w-]+\.ts)$/.test(name))).toEqual([])
})

test('each named TypeScript file in the manual is a part of an example', () => {
  const page = readFileSync('docs/guides/extending.md', 'utf8')
  const blocks = Array.from(page.matchAll(/^```ts title=[^\n]*\n(.*?)^```/gms), ([, code = '']) => code)
  expect(blocks).not.toEqual([])
  expect(blocks.filter(code => !sources.some(({ text }) => text.includes(code)))).toEqual([])
})
