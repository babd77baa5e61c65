// Deep paths still work with the arguments that they took in 3dfa6047.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { untilEnd } from '../until-end.ts'

const nodes = [{ name: 'a', address: '127.0.0.1' }]
const read = { f: 'read', argument: { prefix: 'hw' } }

test('a workload module runs with only its path and the nodes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-module-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'workload.mjs')
  writeFileSync(
    path,
    'export default { connect: to => to.nodes, close() {}, write() {}, remove() {}, read: ([a]) => [a.name] }',
  )

  const { ModuleThread } = await import('haywire/systems/described/registers/module-thread')
  const thread = new ModuleThread({ path, nodes })
  onTestFinished(() => thread.close())
  expect(await thread.call(read, 60_000)).toEqual({ phase: 'ok', result: ['a'] })

  const { Connections } = await import('haywire/systems/described/registers/module-connections')
  const connections = new Connections((await import(path)).default, nodes)
  expect(await connections.call(read, untilEnd())).toEqual({ phase: 'ok', result: ['a'] })
})

test('the wait for two primaries outlasts the overlap that the target allows', async () => {
  const { patienceWith } = await import('haywire/systems/described/bounds')
  expect(patienceWith({ twin: false, bounds: { stepDownMs: 85_000 } }).twoPrimaries).toBe('95s')
})
