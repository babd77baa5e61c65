// Only a scenario that the command names singly makes the run inconclusive by being skipped.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { runCommand } from '../../../../app/cli/run.ts'
import { ExitError, exitCodes } from '../../../../app/exit.ts'
import { runOnce, type RunOptions } from '../../../../app/run/run-once.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { ran } from '../../../reports/verdict/commands.ts'

vi.mock('../../../../app/run/run-once.ts', () => ({ runOnce: vi.fn() }))
vi.mock(import('../../../../app/targets/open-target.ts'), async original => {
  const real = await original()
  const openTarget: typeof real.openTarget = name => {
    const opened = real.openTarget(name)
    return { ...opened, up: async () => ({ target: opened.described, down: async () => undefined }) }
  }
  return { ...real, openTarget }
})

const target = `name: lab
system: generic
nodes:
  - { name: a, ssh: { host: 127.0.0.1, port: 1, user: root } }
  - { name: b, ssh: { host: 127.0.0.1, port: 2, user: root } }
endpoints: { web: 'http://127.0.0.1:1/' }
onNodes: { isPrimary: test -e /primary, healthCheck: test -e /healthy }
`

async function optionsFor(...names: string[]): Promise<RunOptions> {
  const folder = temporaryFolder()
  writeFileSync(join(folder, 'lab.yaml'), target)
  vi.mocked(runOnce).mockReset().mockRejectedValue(new ExitError(exitCodes.unfit, 'no cluster'))
  const words = [...names, '--target', join(folder, 'lab.yaml'), '--yes', 'lab', '--out', join(folder, 'run')]
  expect((await ran(runCommand(), ...words)).stderr).toContain('no cluster')
  return vi.mocked(runOnce).mock.calls[0][0]
}

test('`any` names no scenario, is repeated as `any`, and tells what it leaves out', async () => {
  expect(await optionsFor('any')).toMatchObject({
    askedByName: false,
    again: expect.stringContaining('haywire run any --target'),
    leftOut: expect.arrayContaining([{ id: 'any/rejoin-with-empty-disk', why: "which deletes a standby's data" }]),
  })
})

test('a scenario beside it is named', async () => {
  expect(await optionsFor('any', 'any/link-flaps')).toMatchObject({ askedByName: true })
})
