// From the offline archive, `doctor` finds damage and installs nothing, and printed commands need no npx.
import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { $ } from 'zx/core'
import { inArchive } from '../../../../app/cli/doctor/archive.ts'
import { haywireLine } from '../../../../app/run/rerun-command.ts'
import { temporaryFolder } from '../../../reports/literal.ts'

afterEach(() => void vi.unstubAllEnvs())

test('a changed or lost file is named', async () => {
  const root = temporaryFolder()
  await $({ cwd: root })`echo a | tee 'a font' > library; sha256sum ./* > SHA256SUMS`
  const [files] = inArchive(root, [])
  expect((await files?.check())?.state).toBe('found')
  writeFileSync(join(root, 'a font'), '')
  rmSync(join(root, 'library'))
  expect(await files?.check()).toMatchObject({
    state: 'missing',
    what: `changed or lost in ${root}: a font and 1 more`,
  })
})

test('a missing package is only advice', async () => {
  const [, java] = inArchive('.', [
    { name: 'Java', check: async () => ({ state: 'missing', what: 'not installed', fix: { packages: ['jre'] } }) },
  ])
  expect(await java?.check()).toEqual({
    state: 'missing',
    what: 'not installed',
    fix: { advice: 'the archive installs nothing; ask an administrator for it (Debian: jre)' },
  })
})

test('a printed command starts this archive, whether or not it is on the PATH', async () => {
  const root = unpackedAt("Ada's tools")
  vi.stubEnv('HAYWIRE_ARCHIVE', root)
  const printed = (): Promise<string> => $`sh -c ${haywireLine(['run', 'a plan'])}`.text()
  expect(await printed()).toBe(`${root} run,a plan\n`)
  const links = temporaryFolder()
  symlinkSync(join(root, 'bin/haywire'), join(links, 'haywire'))
  vi.stubEnv('PATH', `${links}:${process.env.PATH}`)
  expect([haywireLine(['heal']), await printed()]).toEqual(['haywire heal', `${root} run,a plan\n`])
})

test('a folder that a search path cannot hold is refused', async () => {
  const root = unpackedAt('12:30')
  const { exitCode, stderr } = await $({ nothrow: true, quiet: true })`${join(root, 'bin/haywire')}`
  expect([exitCode, stderr]).toEqual([
    3,
    `haywire: move ${root} to a path without a colon, semicolon, backslash or node_modules\n`,
  ])
})

/** The real launcher, before a program that prints where it is and its arguments. */
function unpackedAt(name: string): string {
  const root = join(temporaryFolder(), name)
  cpSync('scripts/archive/haywire', join(root, 'bin/haywire'))
  writeFileSync(join(root, 'bin/haywire.mjs'), 'console.log(process.env.HAYWIRE_ARCHIVE, process.argv.slice(2).join())')
  mkdirSync(join(root, 'runtime/bin'), { recursive: true })
  symlinkSync(process.execPath, join(root, 'runtime/bin/node'))
  return root
}
