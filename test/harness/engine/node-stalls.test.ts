// A node's stall is the growth of its cgroup's counter, which starts again when the node does.
import { once } from 'node:events'
import { mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { stallsIn, watchNodeStalls } from '../../../harness/engine/node-stalls.ts'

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

test('the client is measured at its sidecar, which runs the commands', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-'))
  const socket = join(folder.path, 'engine.sock')
  await using engine = createServer((_, response) => response.writeHead(404).end()).listen(socket)
  watchNodeStalls({ clientContainer: { socket, id: '0123456789abcdef' } } as never)
  const [request] = await once(engine, 'request')
  expect(request.url).toBe('/containers/haywire-sidecar-0123456789ab/json')
})
