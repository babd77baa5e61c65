// A node's stall is the growth of its cgroup's counter, which starts again when the node does.
import { mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { stallsIn } from '../../../harness/engine/node-stalls.ts'

test('the first reading, a restart and a node that is off give no stall', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-'))
  const file = join(folder.path, 'cpu.pressure')
  const stalls = stallsIn(new Map([['db-1', file]]))
  const at = (total: number) => {
    writeFileSync(file, `some avg10=9.00 total=${3 * total}\nfull avg10=3.00 total=${total}\n`)
    return stalls()
  }
  expect([9_000_000, 9_400_000, 1000, 21_000].map(at)).toEqual([{}, { 'db-1': 400 }, {}, { 'db-1': 20 }])
  rmSync(file)
  expect(stalls()).toEqual({})
})
