// The pictures stay small, and the runs that they show still open and keep their verdicts.
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempDisposableSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { unpackRecording } from '../../scripts/pictures/recording.ts'

test('the pictures take less than 600 KB together', () => {
  const sizes = globSync('docs/images/*').map(path => statSync(path).size)
  expect(sizes).not.toEqual([])
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(600_000)
})

test.each([
  ['failover', 0],
  ['data-loss', 1],
] as const)('the recorded %s exits %i, and holds no private key or home directory', (name, exitCode) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const runDir = unpackRecording(name, folder.path)
  const files = globSync(`${runDir}/**/*.*`)
  expect(files.filter(file => /PRIVATE KEY|\/(?:root|home)\//.test(readFileSync(file, 'utf8')))).toEqual([])
  const { status, stderr } = spawnSync(process.execPath, ['app/cli/main.ts', 'judge', runDir], { encoding: 'utf8' })
  expect(status, stderr).toBe(exitCode)
})
