// Code that compiled with a release still compiles. CONTRIBUTING.md, "The public API", explains a failure.
import { globSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { projectRoot } from '../../app/project.ts'
import { unpack } from './archive.ts'
import { breaksIn, programOf } from './signatures/compare.ts'
import { writeDeclarations } from './signatures/declarations.ts'
import { knownBreaks } from './signatures/known-breaks.ts'

// The compiler reads the whole library for it.
test('the entry points and deep paths keep their released types', { timeout: 300_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-signatures-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  symlinkSync(join(projectRoot, 'node_modules'), join(folder, 'node_modules'))
  const today = join(folder, 'today')
  await writeDeclarations(projectRoot, today)
  const all = Object.entries(knownBreaks).map(([release, known]) => {
    const released = join(folder, release)
    unpack(`${release}/declarations.tar.gz`, released)
    const entryPoints = ['harness/api/{index,faults,checks,ssm,zstack,expressway}.d.ts', 'app/vitest/index.d.ts']
    const modules = globSync([...entryPoints, 'forwarding/**/*.d.ts'], { cwd: released }).toSorted()
    expect(modules.length).toBeGreaterThan(900)
    return { release, known, released, today, modules }
  })

  const program = programOf(all)
  for (const { release, known, ...builds } of all) {
    const found = breaksIn(program, builds)
    const breaks = found.filter(line => !known.some(start => line.startsWith(start)))
    const repaired = known.filter(start => !found.some(line => line.startsWith(start)))
    expect.soft(breaks, `breaks since ${release}`).toEqual([])
    expect.soft(repaired, `to remove from known-breaks.ts for ${release}`).toEqual([])
  }
})
