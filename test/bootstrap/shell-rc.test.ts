// Output from the user's shell rc file never appears in the output of a local command.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'

const bootstrap = JSON.stringify(new URL('../../bootstrap/node.mjs', import.meta.url).href)

test('a local command is free of the rc file, with no shell above Haywire', async () => {
  const home = mkdtempSync(join(tmpdir(), 'haywire-home-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  writeFileSync(join(home, '.bashrc'), 'echo noise\n')
  const program = `const { skipShellRc } = await import(${bootstrap})
skipShellRc();
(await import('node:child_process')).execFile('bash', ['-c', 'echo answer'], (_, stdout) => process.stdout.write(stdout))`
  const env = { HOME: home, PATH: process.env.PATH }
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { env })
  expect(stdout).toBe('answer\n')
})
