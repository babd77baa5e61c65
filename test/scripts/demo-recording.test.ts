// The demo's recorded run says that it is a recording.
import { execFileSync } from 'node:child_process'
import { mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { unpackLabelledRecording } from '../../scripts/demo/recording.ts'

test('its report has the label, and still passes', { timeout: 120_000 }, () => {
  using parent = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const folder = unpackLabelledRecording(parent.path)
  execFileSync(process.execPath, ['app/cli/main.ts', 'report', folder], { env: { PATH: '/no/programs' } })
  const page = readFileSync(join(folder, 'report.html'), 'utf8')
  expect(page).toContain('patroni (a recording)')
  expect(page).toMatch(/<title>passed/i)
})
