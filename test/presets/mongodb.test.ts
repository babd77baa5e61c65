// The MongoDB preset finds the images' logins, and takes no error for an answer.
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../reports/literal.ts'
import { presetCalled, type Variables } from './commands.ts'

const { onNodes, run } = presetCalled('mongodb')

const primary = { setName: 'rs', primary: 'a:1', isWritablePrimary: true, hosts: ['a:1', 'b:1'], members: [] }
const secondary = { ...primary, isWritablePrimary: false, secondary: true, syncSourceHost: 'a:1' }

test.for<[string, object, string]>([
  ['isPrimary', primary, '0 '],
  ['isPrimary', secondary, '1 '],
  ['upstream', secondary, '0 a:1'],
  ['health', secondary, '0 '],
  ['health', { isWritablePrimary: true }, '1 this server is in no replica set; has rs.initiate() run?'],
  ['health', { ...secondary, primary: undefined }, '1 there is no primary'],
  ['health', { ...secondary, syncSourceHost: '' }, '1 this secondary does not replicate'],
  ['health', { ...primary, members: [{ name: 'b:1', stateStr: 'ROLLBACK' }] }, '1 b:1 is ROLLBACK'],
  ['canFailOver', primary, '0 '],
  ['canFailOver', { arbiterOnly: true }, '1 this is an arbiter; list it in nodes with role: witness'],
  ['canFailOver', { hosts: ['a:1'], passives: ['b:1'] }, '1 every secondary has priority 0, so none can take over'],
  ['canFailOver', { fsyncLock: true }, '1 this member is locked by db.fsyncLock(), perhaps for a backup'],
])('%s with %j', async ([question, status, expected]) => {
  expect(await answerTo(question, () => status)).toBe(expected)
})

test.for<[string, number]>([
  ['connect ECONNREFUSED 192.0.2.1:27017', 1],
  ['The server is in quiesce mode and will shut down', 1],
  ['Server selection timed out after 2000 ms', 125],
  ['Authentication failed.', 125],
])('after "%s", role and health exit %i', async ([message, code]) => {
  const fail = (): never => {
    throw new Error(message)
  }
  for (const question of ['isPrimary', 'health']) expect(parseInt(await answerTo(question, fail))).toBe(code)
})

test.for<[Variables, string]>([
  [{ MONGO_INITDB_ROOT_USERNAME: 'admin', MONGO_INITDB_ROOT_PASSWORD: 'a b' }, 'admin:a b@node:27017'],
  [{ MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD: 'x', MONGODB_PORT_NUMBER: '1' }, 'root:x@node:1'],
  [{ HAYWIRE_CONTAINER_COMMAND: 'mongod\n--port=2', HAYWIRE_ADDRESS: '::1' }, 'root:@[::1]:2'],
  [{ HAYWIRE_CONTAINER_COMMAND: 'sh\n-c\nmongod --port 3; wait' }, 'root:@node:3'],
])('the settings with %o', ([variables, expected]) => {
  const script = 'eval "$MONGODB_FUNCTIONS"; read_settings; choose_node; printf %s "$user:$password@$servers"'
  expect(run(script, { HAYWIRE_ADDRESS: 'node', ...variables }).stdout).toBe(expected)
})

test("the socket's name needs no padding", () => {
  expect(run('eval "$MONGODB_FUNCTIONS"; request() { echo "0 ${#socket}"; }; ask ready').stdout).toBe('107\n')
})

test('the error of a mongosh that cannot start is shown', () => {
  const folder = temporaryFolder()
  writeFileSync(join(folder, 'mongosh'), '#!/bin/sh\necho no libssl >&2', { mode: 0o755 })
  const { status, stderr } = run(`curl() { return 7; }; ${onNodes.isPrimary}`, {
    PATH: `${folder}:${process.env.PATH}`,
  })
  expect([status, stderr]).toEqual([125, 'no libssl\nmongosh gave no answer\n'])
})

function answerTo(question: string, runCommand: () => object): Promise<string> {
  return runInNewContext(`${onNodes.env.MONGODB_SCRIPT} answer('${question}')`, {
    process: { env: { servers: 'a:1', password: '' } },
    require: createRequire(import.meta.url),
    Mongo: class {
      getDB = (): object => ({ runCommand })
    },
  }) as Promise<string>
}
