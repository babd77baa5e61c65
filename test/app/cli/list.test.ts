// `haywire list --system` lists one product's entries in the same format as the full list.
import { expect, onTestFinished, test, vi } from 'vitest'
import { listCommand } from '../../../app/cli/list.ts'

test("one system's scenarios, faults and checks, plus the generic faults", async () => {
  const all = await listed()
  const one = await listed('--system', 'zstack')
  expect(one.scenarios).toEqual(all.scenarios.filter(({ system }) => system === 'zstack'))
  expect(one.checks.map(({ name }) => name).toSorted()).toEqual(
    all.checks
      .filter(({ systems }) => 'zstack' in systems)
      .map(({ name }) => name)
      .toSorted(),
  )
  expect(new Set(one.checks.flatMap(({ systems }) => Object.keys(systems)))).toEqual(new Set(['zstack']))
  const faults = one.faults.map(({ name }) => name)
  expect(faults).toEqual(expect.arrayContaining(['power-off', 'zsha-stop']))
  expect(faults).not.toContain('ha-stop')
})

test.each([[[]], [['--system', 'ssm']]])('a check is listed with its short name: %j', async options => {
  const { checks } = await listed(...options)
  expect(checks.find(({ name }) => name === 'one-active-at-a-time')?.title).toBe('No split brain')
})

test('the acceptance requirements of one system', async () => {
  const { rows } = await listed('--coverage', '--system', 'zstack')
  expect(new Set(rows.map(({ id }) => id.split('-')[0]))).toEqual(new Set(['ZST']))
})

test('an unknown system is refused', async () => {
  await expect(listed('--system', 'zstak')).rejects.toThrow(
    'unknown system "zstak"; available systems: ssm, zstack, expressway, generic',
  )
})

interface Listed {
  scenarios: { id: string; system: string }[]
  faults: { name: string }[]
  checks: { name: string; title: string; systems: Record<string, string> }[]
  rows: { id: string }[]
}

async function listed(...options: string[]): Promise<Listed> {
  let stdout = ''
  const spy = vi.spyOn(process.stdout, 'write').mockImplementation(text => {
    stdout += String(text)
    return true
  })
  onTestFinished(() => spy.mockRestore())
  await listCommand().parseAsync(['--json', ...options], { from: 'user' })
  spy.mockRestore()
  return JSON.parse(stdout) as Listed
}
