// A scenario's own commands, checks and comparisons, on two nodes whose state is a file each.
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { addSourceSteps } from '../../../../app/catalogue/add-source-steps.ts'
import { Injections } from '../../../../app/catalogue/test-plan/injections.ts'
import { Steps } from '../../../../app/catalogue/test-plan/perform.ts'
import type { Step } from '../../../../app/catalogue/test-plan/schema.ts'
import type { Access } from '../../../../harness/access.ts'
import { KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { Cluster } from '../../../../harness/cluster.ts'
import { HistoryWriter, readHistory } from '../../../../harness/history/history.ts'
import { contextOf, type ScenarioContext } from '../../../../harness/scenario/context.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { rehearsedLoad } from '../../../../harness/systems/contract/system.ts'
import { GenericDriver } from '../../../../harness/systems/generic/expectations.ts'
import { ItemWatch } from '../../../../harness/systems/generic/inspections/item-watch.ts'
import { Sources } from '../../../../harness/systems/generic/inspections/sources.ts'
import { withSources } from '../../../../harness/sources/with-sources.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { startClock } from '../../../../harness/time/clock.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { untilEnd } from '../../../until-end.ts'
import { fault, viewOf } from '../../checks/literal.ts'
import { portOf } from '../../probes/listening.ts'
import { accessWith, consoleOf, startAppliance } from '../generic/appliances/appliance.ts'
import { trioWith } from '../generic/trio.ts'
import { judge } from '../../../../harness/sources/judge.ts'
import { reachIn } from '../../../../harness/sources/reach.ts'

const noFaults = { inject: () => Promise.reject(new Error('no faults')) }

function lab(appliance?: Access<GenericTarget>) {
  const folder = temporaryFolder()
  const set = (name: string, text: string): void => writeFileSync(join(folder, name), text)
  const get = (name: string): string => readFileSync(join(folder, name), 'utf8')
  for (const [name, text] of Object.entries({ n1: 'seats 50\n', n2: 'seats 50\n', history: '' })) set(name, text)
  const file = `${folder}/$HAYWIRE_NODE`
  const target =
    appliance?.target ??
    trioWith(
      'endpoints: { web: "http://127.0.0.1/" }',
      'onNodes: { isPrimary: test $HAYWIRE_NODE = n2 }',
      `checks: { seats: { command: cat ${file}, expect: seats 50, when: step } }`,
    )
  const memory = new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
  const access = appliance ?? Object.assign(memory, { readSource: withSources(memory).readSource })
  const history = new HistoryWriter(join(folder, 'history'), startClock())
  const story = new Story({
    scenario: 's',
    history,
    evidenceDir: join(folder, 'evidence'),
    signal: untilEnd(),
    without: [],
  })
  addSourceSteps(story, target, { unique: 'u1' })
  const t = contextOf(
    new GenericDriver({ cluster: new Cluster(target, access, noFaults), story, workload: rehearsedLoad }),
  )
  const last = () => readHistory(join(folder, 'history')).findLast(event => event.type === 'step')
  const ended = async (step: Promise<unknown>): Promise<string> => {
    await Promise.allSettled([step])
    return `${last()?.outcome}: ${last()?.seenLast ?? last()?.observed?.replace(/ \(after \d+ ms\)$/, '')}`
  }
  return { t, access, file, set, get, last, ended }
}

test('a command runs once on the primary, and its failure fails the numbered step', async () => {
  const { t, file, get, last } = lab()
  const options = { expected: 'It works', planStep: { case: '5.10', number: 2 } }
  await expect(t.step('add', () => t.run(`echo $HAYWIRE_UNIQUE >> ${file}; exit 3`), options)).rejects.toThrow(
    'n2 exited 3',
  )
  expect([get('n1'), get('n2')]).toEqual(['seats 50\n', 'seats 50\nu1\n'])
  expect(last()).toMatchObject({ ...options, outcome: 'fail' })
})

test('a named check must hold on each of its nodes', async () => {
  const { t, set, ended } = lab()
  set('n1', 'seats 49')
  expect(await ended(t.check('seats', { on: 'primary' }))).toBe('pass: n2 showed "seats 50"')
  expect(await ended(t.check('seats', { for: '5s' }))).toBe('fail: n1 did not show "seats 50", but "seats 49"')
})

test('a timeout is inconclusive, unless another node is wrong', async () => {
  const { t, ended } = lab()
  expect(await ended(t.check({ command: 'exit 124' }))).toMatch(/^unknown/)
  expect(await ended(t.check({ command: 'test $HAYWIRE_NODE = n1 && exit 124' }))).toMatch(/^fail/)
})

test('the judged line is kept and marked, even from the middle of a long output', async () => {
  const { t, get, last } = lab()
  await t.check({ command: 'seq 9000; echo is master; seq 9000', expect: 'master' }, { on: 'n1' })
  const [{ path, judgedLines = [] }] = last()?.evidence ?? []
  expect(judgedLines.map(number => get(path).split('\n')[number - 1])).toEqual(['is master'])
})

test.for([
  ['seats 50', false, 'pass: n2 showed "seats 50"'],
  ['seats 50', true, 'fail: n2 still showed "seats 50"'],
  ['seats 49', false, 'fail: n2 differed from the remembered value: -"seats 50" +"seats 49"'],
  ['seats 49', true, 'pass: n2 showed "seats 49"'],
  ['', true, 'fail: n2 gave no line to compare'],
] as const)('%j compared, with changed: %s', async ([text, changed, result]) => {
  const { t, file, set, ended } = lab()
  const value = await t.read(`cat ${file}`)
  set('n2', text)
  expect(await ended(t.compare(value, { changed }))).toBe(result)
})

test.for([
  ['true', 'unknown'],
  ['echo Error: no socket', 'unknown'],
  ['false | wc -l', 'fail'],
  ['echo $HAYWIRE_NODE', 'fail'],
])('`%s` gives no value to remember', async ([command, outcome]) => {
  const { t, ended } = lab()
  expect(await ended(t.read(command, { on: 'all' }))).toMatch(new RegExp(`^${outcome}`))
})

test('a value with a secret among its lines equals itself', async () => {
  const { t, file, set, ended } = lab()
  set('n2', 'seats 50\npassword: hunter2-tulip')
  const value = await t.read(`cat ${file}`)
  expect(await ended(t.compare(value))).toMatch(/^pass/)
  expect(await ended(t.compare(value, { changed: true }))).toMatch(/^fail/)
})

test.for([
  '<table><tr><th>User<th>Password<th>Role<tr><td>admin<td>hunter2<td>rw</table>',
  '<pre>| User  | Password | Role |\n|-------|----------|------|\n| admin | hunter2  | rw   |</pre>',
  '<pre>User    Password   Role\nadmin   hunter2    rw</pre>',
])('the password in the response %j stays out of the history', async table => {
  const { t, get } = lab()
  const page = `<html><body>${table}</body></html>`
  const site = createServer((_, response) => response.setHeader('content-type', 'text/html').end(page))
  await t.check({ url: `http://127.0.0.1:${await portOf(site)}/`, expect: 'admin' })
  expect(get('history')).toMatch(/admin[ |]+…/)
  expect(get('history')).not.toContain('hunter2')
})

test('a later command gets a value as text, and a confidential one stays out of the history', async () => {
  const { t, file, set, get } = lab()
  set('n2', "key $(echo hunter2)'")
  await t.read({ command: `cat ${file}`, extract: 'key (.*)', confidential: true }, { name: 'the-key' })
  await t.run(`echo "$HAYWIRE_VALUE_THE_KEY" $HAYWIRE_NODE_OLD | tee ${file}`, { on: 'n1', nodes: { old: 'w' } })
  expect(get('n1')).toBe("$(echo hunter2)' w\n")
  expect(get('history')).not.toContain('hunter2')
})

test('a value that is only passed on stays out of the history, until a step compares it', async () => {
  const { t, file, set, get } = lab()
  set('n2', '{"auth": "geheimnis"}')
  await t.read({ command: `cat ${file}`, json: '$.auth' }, { name: 'id' })
  const sent = 'echo "sid $HAYWIRE_VALUE_ID"'
  expect(await t.run(sent)).toBe('sid geheimnis')
  await expect(t.run(`${sent}; exit 1`)).rejects.toThrow('exited 1: "sid …"')
  expect(get('history')).not.toMatch(/geheimnis|judgedLines/)
  await t.check({ command: sent, expect: '$HAYWIRE_VALUE_ID' })
  expect(get('history')).toContain('sid geheimnis')
})

test.for<[Step[], boolean]>([
  [[{ do: 'echo $HAYWIRE_VALUE_ID' }], false],
  [[{ do: 'echo $HAYWIRE_VALUE_ID' }, { compare: 'id' }], true],
  [[], true],
])('before the steps %j, a plan shows a remembered value: %s', async ([later, isShown]) => {
  const { t, file, set, get } = lab()
  set('n2', 'geheimnis')
  const first: Step = { remember: 'id', from: `cat ${file}` }
  await new Steps(t, new Injections(t, { faults: {} }), { all: [first, ...later] }).take(first, later)
  expect(get('history').includes('geheimnis')).toBe(isShown)
})

test.for<[string, (t: ScenarioContext) => Promise<unknown>]>([
  ['has no check "seat", only seats', t => t.check('seat')],
  ['there is no node "n3"', t => t.run('true', { on: 'n3' })],
  ['$HAYWIRE_VALUE_X has no value', t => t.run('echo $HAYWIRE_VALUE_X')],
  ['has no option `during`', t => t.check('seats', { during: '1s' } as never)],
  ['expects', t => t.check({ command: 'true', expects: 'x' })],
  ['or an error would pass', t => t.check({ page: '/' })],
  ['takes a title and an object', t => t.story.expect('x', (async () => true) as never)],
  ['`look` must return', t => t.story.expect('x', { check: 'c', expected: 'e', look: async () => true as never })],
])('refused: %s', async ([mistake, call]) => {
  await expect(call(lab().t)).rejects.toThrow(mistake)
})

test.for([
  { what: 'reaches both nodes', before: '50', later: ['51', '51'], holds: true },
  { what: 'reaches one node', before: '50', later: ['50', '51'], holds: false },
  { what: 'is lost on both', before: '50', later: ['50', '50'], holds: false },
  { what: 'follows drift', before: '7', later: ['51', '51'], holds: false },
])('inSync after a command whose change $what', async ({ before, later, holds }) => {
  const { access, file, set } = lab()
  const results: boolean[] = []
  const watch = new ItemWatch(
    'seats',
    { command: `cat ${file}` },
    {
      access,
      sources: new Sources(access, new KeptBrowser()),
      changes: noFaults,
      async expect(_title, _source, _places, { look }) {
        const { satisfied, value } = await look(untilEnd())
        results.push(satisfied)
        return value
      },
    },
  )
  await watch.start('before', untilEnd())
  set('n2', `seats ${before}`)
  const afterCommand = await watch.beforeCommand(access.target.nodes, untilEnd())
  set('n2', 'seats 51')
  await afterCommand()
  later.forEach((seats, index) => set(`n${index + 1}`, `seats ${seats}`))
  await watch.compare('after', access.target.nodes)
  expect(results).toEqual([true, holds])
})

test.for([
  ['old Active\nu1 Active', 'pass: n2 showed "u1 Active"'],
  ['old Active\nu1 Pending', 'fail: n2 did not show "Active", but "u1 Pending"'],
  ['old Active', 'fail: n2 showed no line that matches "^u1"'],
])('`only` judges one row of %j', async ([rows, result]) => {
  const { t, file, set, ended } = lab()
  set('n2', rows)
  const check = { command: `cat ${file}`, only: '^$HAYWIRE_UNIQUE', expect: 'Active' }
  expect(await ended(t.check(check, { on: 'n2' }))).toBe(result)
})

test("a console's unknown error message passes no step", async () => {
  using a = await startAppliance(line => (line === 'save' ? '' : 'Database is locked'))
  await using access = accessWith([consoleOf(a)])
  const { t, ended } = lab(access)
  const onA = { on: 'a' }
  expect(await ended(t.run('sync', onA))).toMatch(/^unknown: .*"Database is locked", which proves nothing/)
  expect(await ended(t.run({ command: 'sync', expect: 'Done' }, onA))).toMatch(/^fail/)
  expect(await ended(t.run('save', onA))).toMatch(/^pass/)
  await expect(t.check({ command: 'alarms', absent: 'critical' }, onA)).rejects.toThrow('add `expect`')
  await expect(t.read('licences', onA)).rejects.toThrow('add `expect`')
  expect(a.received).toEqual(['sync', 'sync', 'save'])
})

test.for([
  [{ command: 'echo 状态 不正常', expect: '正常' }, 'fail'],
  [{ command: 'echo 未同步', expect: '同步' }, 'fail'],
  [{ command: 'echo 告警 无 正常', expect: '正常' }, 'pass'],
  [{ command: 'echo déconnecté', expect: 'connecté' }, 'fail'],
  [{ command: 'echo non è attivo', expect: 'attivo' }, 'fail'],
  [{ command: 'echo "not in  sync"', expect: 'in sync' }, 'fail'],
  [{ command: 'echo b OFFLINE', absent: 'OFFLINE|Stopped' }, 'unknown'],
  [{ command: 'echo "b|up"', absent: 'b|down' }, 'pass'],
  [{ command: 'echo b offline', absent: 'OFFLINE' }, 'unknown'],
  [{ command: 'echo up; echo 0 offline', absent: 'OFFLINE', ignore: '^0' }, 'pass'],
  [{ command: 'false | cat' }, 'fail'],
  [{ command: '(echo inactive; exit 3) | grep -E "inactive|dead"' }, 'unknown'],
  [{ command: '{ (echo inactive; exit 3) || true; } | grep -E "inactive|dead"' }, 'pass'],
] as const)('the check %j gives %s', async ([source, outcome]) => {
  const { t, ended } = lab()
  expect(await ended(t.check(source, { on: 'n1' }))).toMatch(new RegExp(`^${outcome}`))
})

test('the evidence that a text is absent is the whole output, of which reports get no line', async () => {
  const { t, last } = lab()
  await t.check({ command: 'seq 2', absent: 'OFFLINE' }, { on: 'n1' })
  expect(last()?.evidence?.map(({ judgedLines }) => judgedLines)).toEqual([undefined])
})

test.for([
  [{ incomplete: 'was still loading' }, 'unknown'],
  [{ incomplete: 'lacks data', serverError: true }, 'fail'],
] as const)('content that is missing from a page with %j is %s', async ([state, outcome]) => {
  const { t, access, ended } = lab()
  const page = 'http://127.0.0.1/'
  const value = await t.read('echo seats 50', { name: 'seats' })
  const output = { text: 'Menu', ...state }
  access.readSource = async (source, { isValue }) =>
    judge(source, output, { place: {}, target: access.target, isValue })
  expect(await ended(t.compare(value, { from: { page, only: 'seats' } }))).toMatch(`${outcome}: `)
  expect(await ended(t.check({ page, expect: 'seats' }))).toMatch(`${outcome}: `)
})

test.for([
  ['cut-off', { networks: ['public', 'storage'] }, ['a']],
  ['cut-off', { networks: ['storage'] }, []],
  ['cut-apart', { peers: ['b', 'c'] }, ['a']],
  ['cut-apart', { peers: ['b'] }, []],
] as const)('with a node %s by %j, a role leaves out %j', ([effect, drops, sidelined]) => {
  const nodes = ['a', 'b', 'c'].map(name => ({ name, addresses: { public: 'p', storage: 's', data: 'd' } }))
  const events = fault(1, 'f1', 'isolate', 'a').map(event => ({ ...event, effect, drops }))
  expect(reachIn(viewOf({}, events), { nodes })).toMatchObject({ impaired: [{ name: 'a' }], sidelined })
})
