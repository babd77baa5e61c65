// The pictures stay small, and the runs that they show still open and keep their verdicts.
import { globSync, mkdtempDisposableSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { judgeCommand } from '../../app/cli/judge.ts'
import { unpackRecording } from '../../scripts/pictures/recording.ts'
import { ran } from '../reports/verdict/commands.ts'

test('the pictures take less than 600 KB together', () => {
  const sizes = globSync('docs/images/*').map(path => statSync(path).size)
  expect(sizes).not.toEqual([])
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(600_000)
})

test.each([
  ['failover', 0],
  ['data-loss', 1],
] as const)('the recorded %s exits %i, and holds no private key or home directory', async (name, exitCode) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const runDir = unpackRecording(name, folder.path)
  const files = globSync(`${runDir}/**/*.*`)
  expect(files.filter(file => /PRIVATE KEY|\/(?:root|home)\//.test(readFileSync(file, 'utf8')))).toEqual([])
  const { code, stderr } = await ran(judgeCommand(), runDir)
  expect(code, stderr).toBe(exitCode)
})
