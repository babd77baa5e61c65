// Register clients and workload modules, on a product that keeps its data in a folder.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { checksOn, unseenOn } from '../../../../../app/catalogue/capabilities.ts'
import { readTargetText } from '../../../../../app/targets/target-file.ts'
import { scenariosOf } from '../../../../../harness/check.ts'
import { checksOfRegisters } from '../../../../../harness/checks/data/registers/index.ts'
import { HistoryWriter, readHistory, type OpEvent } from '../../../../../harness/history/history.ts'
import { removeMade } from '../../../../../harness/leases/heal.ts'
import { Journal } from '../../../../../harness/leases/journal.ts'
import { writerOf } from '../../../../../harness/systems/generic/registers/writer.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { Registers } from '../../../../../harness/workload/registers.ts'

const { linearizable, readsAreDurable } = checksOfRegisters()
const root = mkdtempSync(join(tmpdir(), 'haywire-registers-'))
afterAll(() => rmSync(root, { recursive: true }))
const { signal } = new AbortController()

const hostKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDxpzKQ6Hn0rZGBl8lyzVkPqS8xBCVQ8nYkrnZH8J9nS'
const node = (number: number, more = ''): string =>
  `{ name: n${number}, ${more} addresses: { public: 192.0.2.${number} }, ` +
  `ssh: { host: 192.0.2.${number}, user: root, hostKey: ${hostKey}, agent: true } }`
const head = `name: one
system: described
nodes: [${node(1)}, ${node(2)}, ${node(3, 'role: witness,')}]
endpoints: { web: "http://192.0.2.10/" }
`

function targetIn(folder: string, rest: string): GenericTarget {
  return readTargetText(Buffer.from(head + rest), join(folder, 'target.yaml')) as GenericTarget
}

function newFolder(): string {
  const folder = mkdtempSync(join(root, 'case-'))
  mkdirSync(join(folder, 'data'))
  return folder
}

/** `changes` are properties that replace those of a correct module. */
function withModule(changes = '') {
  const folder = newFolder()
  writeFileSync(
    join(folder, 'client.ts'),
    `import * as fs from 'node:fs'
import { defineWorkload } from 'haywire'
const data: string = import.meta.dirname + '/data/'
const names = prefix => fs.readdirSync(data).filter(name => name.startsWith(prefix))
const valueOf = name => (fs.existsSync(data + name) ? fs.readFileSync(data + name, 'utf8') : undefined)
let opened = 0
export default defineWorkload({
  connect: () => ++opened,
  connectToNode: ({ node }) => node.name,
  connectToEndpoint: ({ endpoint }) => endpoint.address + ':' + endpoint.port,
  write: async (connection, { name }) => fs.writeFileSync(data + name, 'by ' + connection),
  read: async (_, prefix) => names(prefix).map(name => ({ name, content: valueOf(name) })),
  remove: async (_, prefix) => names(prefix).forEach(name => fs.rmSync(data + name)),
  set: async (_, { name, value }) => fs.writeFileSync(data + name, value),
  get: async (_, name) => valueOf(name),
  ${changes}
})`,
  )
  const target = targetIn(folder, 'workload: { prefix: hw, perSecond: 600, cleanUp: remove, module: ./client.ts }')
  const writer = writerOf(target)
  onTestFinished(() => writer.close?.())
  return { folder, target, writer }
}

/** Runs the register clients for 150 operations. */
async function exercise({ folder, target, writer }: ReturnType<typeof withModule>) {
  const path = join(folder, 'history.jsonl')
  const journal = new Journal(join(folder, 'journal.jsonl'))
  const store = (await writer.registers?.()) ?? expect.unreachable()
  const registers = new Registers({ target, run: 'r', history: new HistoryWriter(path, startClock()), journal, store })
  await registers.start(signal)
  await vi.waitUntil(() => readdirSync(folder).includes('history.jsonl') && readHistory(path).length > 150, 60_000)
  await registers.stop()
  return { registers, view: () => scenariosOf(readHistory(path))[0], journal }
}

test('a correct product passes, and the journal is enough to remove the registers', async () => {
  const product = withModule()
  const { registers, view, journal } = await exercise(product)
  await registers.readBack(signal)
  expect([linearizable, readsAreDurable].map(check => check.judge(view()).verdict)).toEqual(['pass', 'pass'])
  const asked = new Set(view().events.map(event => event.type === 'op' && event.node))
  expect(asked).toEqual(new Set([undefined, 'n1', 'n2', 'endpoint web']))
  const { left } = await removeMade({ journal, writer: async () => writerOf(product.target), by: 'guardian' })
  expect([left, readdirSync(join(product.folder, 'data'))]).toEqual([[], []])
})

test.each([
  ['n2', 'n2'],
  ['endpoint web', '192.0.2.10:80'],
])('%s fails if it keeps its first answer', async (place, connection) => {
  const cached = `get: async (at, name) => (at === '${connection}' ? (globalThis[name] ??= valueOf(name)) : valueOf(name))`
  const { view } = await exercise(withModule(cached))
  expect(linearizable.judge(view())).toMatchObject({
    verdict: 'fail',
    short: expect.stringContaining(` at ${place}, although`),
  })
})

test('a connection is kept until a call fails, and each failure is classified', async () => {
  const { writer } = withModule(`timeout: '1s', isRefused: error => error.message === 'read-only',
    async write(connection, { name }) {
      if (name === 'hang') return new Promise(() => setImmediate(() => { throw new Error('from the driver') }))
      if (name === 'exit') process.exit(1)
      if (!name.startsWith('hw')) throw new Error(name)
      fs.writeFileSync(data + name, 'by ' + connection)
    }`)
  await writer.logIn(signal)
  const answers = []
  for (const name of ['hw1', 'hw2', 'read-only', 'reset', 'hang', 'hw3', 'exit', 'hw4'])
    answers.push(await writer.create(name))
  expect(answers.filter(({ phase }) => phase !== 'ok')).toEqual([
    { phase: 'fail', error: 'read-only' },
    { phase: 'info', error: 'reset' },
    { phase: 'info', error: 'timeout' },
    { phase: 'info', error: 'the workload module exited' },
  ])
  const stored = await writer.readers(undefined as never)[0].readContent?.('hw', signal)
  expect(stored?.map(({ content }) => content)).toEqual(['by 1', 'by 1', 'by 4', 'by 1'])
})

test('a write that cannot connect is refused', async () => {
  const { writer } = withModule("connect() { throw new Error('no primary') }")
  expect(await writer.create('hw1')).toEqual({ phase: 'fail', error: 'cannot connect: no primary' })
})

test('a module with mistakes is refused', async () => {
  await expect(withModule('remove: 1, get: undefined').writer.logIn(signal)).rejects.toThrow(
    'is unusable: `remove` must be a function; `set` and `get` need each other',
  )
})

test('commands with an address are asked at each data node and endpoint, and registers that stay are reported', async () => {
  const folder = newFolder()
  const writer = writerOf(
    targetIn(
      folder,
      `clientCommands:
  workingDirectory: ${folder}/data
  set: echo "$HAYWIRE_VALUE" > "$HAYWIRE_NAME"
  get: echo "$HAYWIRE_ADDRESS:$HAYWIRE_PORT" | grep -qx -e 192.0.2.1:'' -e 192.0.2.10:80 && cat "$HAYWIRE_NAME"
  remove: exit 0`,
    ),
  )
  const store = (await writer.registers?.()) ?? expect.unreachable()
  const prefix = 'hw-r-register-1-'
  expect(await Promise.all(store.setAt.map(place => store.set(`${prefix}0`, 'v0', place)))).toEqual([{ phase: 'ok' }])
  expect(await Promise.all(store.getAt.map(place => store.get(`${prefix}0`, place)))).toEqual([
    { phase: 'ok', value: 'v0' },
    { phase: 'fail', error: 'exit code 1' },
    { phase: 'ok', value: 'v0' },
  ])
  expect(await writer.remove(prefix, signal)).toMatchObject({ left: 1, why: expect.stringContaining('registers') })
})

test.each([
  ['$HAYWIRE_ADDRESS', 'readAt: []'],
  ['$HAYWIRE_NODE', ''],
])('a command with %s and { %s } is asked only at the nodes', async (variable, more) => {
  const rest = `clientCommands: { write: w, set: s, get: g ${variable} }
workload: { prefix: hw, perSecond: 1, cleanUp: keep, ${more} }`
  const store = await writerOf(targetIn(root, rest)).registers?.()
  expect(store?.getAt.map(place => place?.name)).toEqual(['n1', 'n2'])
})

test('a value that is read although its write failed is not overwritten when writes work again', async () => {
  const product = withModule(`async set(_, { name, value }) {
      const number = Number(value.slice(1))
      fs.writeFileSync(data + name, value)
      if (number > 5 && number <= 25) throw new Error('cancelled')
    }`)
  const { view } = await exercise(product)
  const writes = view().events.filter(event => event.type === 'op' && event.f === 'set') as OpEvent[]
  const kept = [...Map.groupBy(writes, ({ key }) => key).values()].filter(all => all.at(-1)?.phase === 'info')
  expect(kept).not.toEqual([])
})

test('only the stated guarantees are judged, and the others are not listed', () => {
  const target = targetIn(
    root,
    `workload: { prefix: hw, perSecond: 1, cleanUp: keep }
clientCommands: { write: w, set: s, get: g }
guarantees: [no-stale-reads]`,
  )
  const scenario = { promises: ['no-stale-reads', 'reads-are-durable', 'linearizable'] }
  expect([checksOn(target, scenario), unseenOn(target, scenario).size]).toEqual([['no-stale-reads'], 0])
})

test.each([
  ['clientCommands: { set: s }', 'needs `clientCommands.get`'],
  ['guarantees: [no-stale-read]', 'did you mean no-stale-reads?'],
  ['workload: { prefix: hw, perSecond: 1, cleanUp: keep, readAt: [vip] }', 'vip is not an endpoint'],
  ['guarantees: [linearizable]', 'linearizable needs `workload`'],
  ['workload: { prefix: hw, perSecond: 101, cleanUp: keep }', 'a higher rate needs `workload.module`'],
  ['workload: { prefix: hw, perSecond: 1, cleanUp: keep, module: none.ts }', 'none.ts, which does not exist'],
  [
    'workload: { prefix: hw, perSecond: 1, cleanUp: keep, module: a.ts }\nclientCommands: { write: w }',
    'is not used with `workload.module`',
  ],
])('refuses %s', (rest, message) => {
  expect(() => targetIn(root, rest)).toThrow(message)
})
