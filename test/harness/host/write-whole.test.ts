// A file is replaced completely or not at all.
import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { writeWhole } from '../../../harness/host/write-whole.ts'

test('a write that finds no room leaves the old text, and no other file', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-whole-'))
  writeFileSync(join(folder.path, 'old'), 'kept')
  const module = join(import.meta.dirname, '../../../harness/host/write-whole.ts')
  for (const name of ['old', 'new']) {
    const code = `(await import('${module}')).writeWhole('${name}', 'x'.repeat(9999))`
    const limited = ['-c', 'ulimit -f 1; exec "$@"', 'sh', process.execPath, '-e', code]
    expect(spawnSync('sh', limited, { cwd: folder.path, encoding: 'utf8' }).stderr).toContain('EFBIG')
  }
  expect([readdirSync(folder.path), readFileSync(join(folder.path, 'old'), 'utf8')]).toEqual([['old'], 'kept'])
})

test('the file behind a link is replaced, and stays private', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-whole-'))
  const [file, link] = ['file', 'link'].map(name => join(folder.path, name))
  writeFileSync(file, 'old', { mode: 0o600 })
  symlinkSync(file, link)
  writeWhole(link, 'new')
  expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual(['new', 0o600])
})
