// A changed setting of the host is found; counters, and settings that come and go, are not.
import { chmodSync, mkdirSync, mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { changedSysctls, readSysctls } from '../../../containers/kubernetes/sysctls.ts'

test('only a changed setting is reported', () => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'haywire-sysctls-'))
  const kernel = join(root.path, 'kernel')
  const read = (value: string, names: string[]) => {
    rmSync(kernel, { recursive: true, force: true })
    mkdirSync(kernel)
    for (const name of ['panic', 'tainted', 'counter', ...names]) {
      writeFileSync(join(kernel, name), `${value}\n`)
      chmodSync(join(kernel, name), name === 'counter' ? 0o444 : 0o644)
    }
    return readSysctls(root.path)
  }
  expect(changedSysctls(read('0', ['gone']), read('10', ['new']))).toEqual(['kernel/panic was 0, and is now 10'])
})
