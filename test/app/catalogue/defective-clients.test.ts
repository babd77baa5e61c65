// A planted defect can change the clients: on their machine, or by replacing the workload module.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { checkDefects, readDefect, withDefectiveClients } from '../../../app/catalogue/defect.ts'
import { knownTwin } from '../../../app/targets/twins.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-defect-'))
afterAll(() => rmSync(folder, { recursive: true }))
const redis = knownTwin('redis').described()

test('`clients` is a valid node only if the lab has a client machine', () => {
  const defects = [{ ...readDefect('clusters/redis/defects/acknowledged-by-one'), nodes: ['clients'] }]
  const withoutCommands = { ...redis, doors: {}, onThisHost: { folder } }
  expect(() => checkDefects(defects, redis)).not.toThrow()
  expect(() => checkDefects(defects, withoutCommands)).toThrow('is for the node clients')
})

test('a client.ts replaces the workload module, if the target has one', () => {
  const descriptor = { name: 'other', system: 'described', nodes: ['clients'], description: 'Clients differ.' }
  writeFileSync(join(folder, 'defect.json'), JSON.stringify(descriptor))
  writeFileSync(join(folder, 'client.ts'), '')
  const defects = [readDefect(folder)]
  expect(() => checkDefects(defects, redis)).toThrow('the target has no `workload.module`')
  const workload = { prefix: 'hw', perSecond: 1, cleanUp: 'keep', module: '/usual.ts' } as const
  expect(withDefectiveClients({ ...redis, workload }, defects).workload).toEqual({
    ...workload,
    module: join(folder, 'client.ts'),
  })
})
