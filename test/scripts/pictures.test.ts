// The README's pictures stay small, and the run that they show still opens and passes.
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

test('the recorded run passes, and holds no private key or home directory', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const runDir = unpackRecording(folder.path)
  const files = globSync(`${runDir}/**/*.*`)
  expect(files.filter(file => /PRIVATE KEY|\/(?:root|home)\//.test(readFileSync(file, 'utf8')))).toEqual([])
  const { status, stderr } = spawnSync(process.execPath, ['app/cli/main.ts', 'judge', runDir], { encoding: 'utf8' })
  expect(status, stderr).toBe(0)
})
