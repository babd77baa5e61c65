// Without Linux or its /proc, the help works, and a command that needs them says so first.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const main = join(import.meta.dirname, '../../../app/cli/main.ts')

/** Node's own functions behave as on macOS: another platform, and nothing below /proc. */
const asOn = (platform: string): string => `
  import fs from 'node:fs'
  import { syncBuiltinESMExports } from 'node:module'
  Object.defineProperty(process, 'platform', { value: '${platform}' })
  for (const name of ['existsSync', 'readFileSync', 'readlinkSync']) {
    const real = fs[name]
    fs[name] = (path, ...rest) => real(String(path).startsWith('/proc/') ? '/no' + path : path, ...rest)
  }
  syncBuiltinESMExports()`

function haywire(platform: string, ...words: string[]) {
  const preload = `data:text/javascript,${encodeURIComponent(asOn(platform))}`
  return spawnSync(process.execPath, ['--import', preload, main, ...words], { encoding: 'utf8' })
}

test('the help is shown on macOS', () => {
  expect(haywire('darwin', '--help')).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Usage: haywire/) })
})

test.each([
  [
    'darwin',
    ['doctor'],
    '`doctor` needs Linux, and this is darwin. Use a Linux machine, or put `container` before the command.',
  ],
  ['linux', ['lab', 'status'], '`lab` needs Linux with /proc mounted, and /proc is missing here.'],
])('on %s without /proc, %j exits 3', (platform, words, message) => {
  expect(haywire(platform, ...words)).toMatchObject({ status: 3, stdout: '', stderr: `haywire: ${message}\n` })
})
