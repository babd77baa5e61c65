// A module's kept connections outlive the errors of others, and its teardown runs only if test data is removed.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ModuleWriter } from '../../../../../harness/systems/generic/registers/module-writer.ts'
import { untilEnd } from '../../../../until-end.ts'
import { trioWith } from '../trio.ts'

const module = `import { appendFileSync } from 'node:fs'
const log = text => appendFileSync(import.meta.dirname + '/log', text + ';')
let opened = 0
export default {
  connect: ({ nodes }) => nodes[0].name + ' #' + opened++,
  write() { throw new Error('no leader') },
  writeKept: log,
  teardown: () => log('teardown'),
  read() {},
  remove() {},
}`

test.for([
  ['remove', 'n1 #1;n2 #2;n1 #1;n2 #2;teardown;'],
  ['keep', 'n1 #1;n2 #2;n1 #1;n2 #2;'],
])('with cleanUp: %s', async ([cleanUp, expected]) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const path = join(folder.path, 'client.mjs')
  writeFileSync(path, module)
  const workload = `workload: { module: ${path}, prefix: hw, perSecond: 1, cleanUp: ${cleanUp} }`
  const writer = new ModuleWriter(trioWith('endpoints: { db: "tcp://NODE:1" }', workload), path)
  await writer.logIn(untilEnd())
  const kept = writer.keptConnections()
  for (const client of [...kept, writer, ...kept]) await client.create('record')
  await writer.close()
  expect(readFileSync(join(folder.path, 'log'), 'utf8')).toBe(expected)
})
