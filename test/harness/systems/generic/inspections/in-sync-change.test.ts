// The change of an `inSync` item must reach a node that was away, and is undone however the scenario ends.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Access } from '../../../../../harness/access.ts'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { HistoryWriter } from '../../../../../harness/history/history.ts'
import { healOpenLeases, healRun } from '../../../../../harness/leases/heal.ts'
import { Journal, leftOpen } from '../../../../../harness/leases/journal.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { ItemWatch } from '../../../../../harness/systems/generic/inspections/item-watch.ts'
import { Sources } from '../../../../../harness/systems/generic/inspections/sources.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { faultKinds } from '../../../../../harness/systems/index.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { trioWith } from '../trio.ts'
import { startClock } from '../../../../../harness/time/clock.ts'

/** Each node's licence is a file. It is changed on n2 while n1 is away. */
async function changed({
  make = 'echo 51 > $HAYWIRE_NODE',
  undo = 'echo 50 > $HAYWIRE_NODE',
  confidential = false,
} = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-sync-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const set = (file: string, text: string): void => writeFileSync(join(folder, file), text)
  const get = (file: string): string => readFileSync(join(folder, file), 'utf8').trim()
  for (const [file, text] of Object.entries({ n1: '50', n2: '50', primary: 'n2', history: '' })) set(file, text)
  const item = {
    command: `cat ${folder}/$HAYWIRE_NODE`,
    change: { do: `cd ${folder}; ${make}`, undo: `cd ${folder}; ${undo}` },
    confidential,
  }
  const target = trioWith(
    `inSync: { licence: ${JSON.stringify(item)} }`,
    'limits: { statusLag: 1ms }',
    'endpoints: { web: "http://127.0.0.1/" }',
    `onNodes: { isPrimary: grep -q $HAYWIRE_NODE ${folder}/primary }`,
  )
  const access = new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
  const history = new HistoryWriter(join(folder, 'history'), startClock())
  const parts = { access, history, journal: new Journal(join(folder, 'journal')), kinds: faultKinds }
  const problems: string[] = []
  const watch = new ItemWatch('licence', item, {
    access,
    sources: new Sources(access, new KeptBrowser()),
    changes: new Leases(parts),
    async expect(_title, _source, _places, { look }) {
      const result = await look(untilEnd()).catch((error: Error) => void problems.push(`unknown: ${error.message}`))
      if (result?.satisfied === false) problems.push(result.observed)
      return result?.value
    },
  })
  const [away, intact] = [target.nodes.slice(1, 2), target.nodes.slice(2)]
  await watch.start('before', untilEnd())
  await watch.change({ away, intact }, untilEnd()).then(
    node => watch.follow(intact, node ?? ''),
    (error: Error) => problems.push(error.message),
  )
  const finish = async (): Promise<object> => {
    await watch.compare('after', target.nodes)
    await watch.undo()
    await watch.expectOriginal()
    await watch.heal()
    return { problems, licences: [get('n1'), get('n2')], open: leftOpen(parts.journal.read()) }
  }
  return { set, get, parts, finish }
}

const restored = { licences: ['50', '50'], open: [] }

test('a change that reaches the returning node passes, and is not a fault in the history', async () => {
  const { set, get, finish } = await changed({ undo: 'echo 50 | tee n1 n2' })
  set('n1', '51')
  expect([await finish(), get('history')]).toEqual([{ ...restored, problems: [] }, ''])
})

test('dead sync fails, and the changed node is restored although the primary has moved', async () => {
  const { set, finish } = await changed()
  set('primary', 'n1')
  expect(await finish()).toEqual({
    ...restored,
    problems: [
      'n1 differed from the change made on n2: -"51" +"50"',
      'n2 differed from before the first fault: -"50" +"51"',
    ],
  })
})

test('a returning node that overwrites the change fails', async () => {
  const { set, finish } = await changed()
  set('n2', '50')
  expect(await finish()).toEqual({
    ...restored,
    problems: ['n1 and n2 differed from the change made on n2: -"51" +"50"'],
  })
})

test.each([
  [
    { make: ':', undo: 'echo 0 > n2' },
    /^unknown: `inSync.licence.change.do` exited 0, but changed the item on no node$/,
  ],
  [{ make: 'echo 51 > n2; exit 3' }, /inconclusive: `inSync.licence.change.do` on n2 exited with 3/],
  [{ make: 'exit 9', undo: 'echo 0 > n2' }, /inconclusive: `inSync.licence.change.do` on n2 exited with 9/],
  [{ undo: 'if' }, /not injected: `inSync.licence.change.undo` on n2 exited with 2/],
])('%j is the problem of the command, and leaves nothing', async (commands, problem) => {
  expect(await (await changed(commands)).finish()).toEqual({ ...restored, problems: [expect.stringMatching(problem)] })
})

test('a scenario runs an undo that works only once', async () => {
  const { get, finish } = await changed({ undo: 'echo 50 > n2; echo $HAYWIRE_NODE >> undone' })
  await finish()
  expect(get('undone')).toBe('n2')
})

test.each([
  ['works', 'n1 n2', 'n1'],
  ['is dead', '$HAYWIRE_NODE', 'n1\nn2'],
])('the journal is enough to undo a change on a new primary if sync %s', async (_, files, nodes) => {
  const { set, get, parts } = await changed({ undo: `echo 50 | tee ${files}; echo $HAYWIRE_NODE >> undone` })
  set('primary', 'n1')
  await healOpenLeases({ ...parts, by: 'heal' })
  expect([get('n2'), get('undone'), get('history'), leftOpen(parts.journal.read())]).toEqual(['50', nodes, '', []])
})

test.each([
  ['is undone if it has changed the item', 'echo 51 > n2', 'n2'],
  ["is not undone if the item is unchanged, because the undo could delete the user's own item", ':', ''],
])('a change that was interrupted %s', async (_, make, undoneOn) => {
  const { set, get, parts } = await changed({ make, undo: 'echo 50 > n2; echo $HAYWIRE_NODE >> undone' })
  set('undone', '')
  // A run that is killed during the change leaves only this much of the journal.
  set('interrupted', get('journal').match(/[^]*"injecting".*\n/)[0])
  const journal = new Journal(join(parts.journal.path, '../interrupted'))
  const { healed } = await healOpenLeases({ ...parts, journal, by: 'heal' })
  expect([healed.length, get('n2'), get('undone')]).toEqual([1, '50', undoneOn])
})

test.each([
  [{ undo: ':' }, 'n2 does not show the original lines'],
  [{ undo: ':', confidential: true }, 'n2 does not show the original lines'],
  [{ undo: 'echo 50 > n2; echo 51 > n1; [ ! -e fixed ] || echo 50 > n1' }, 'n1 does not show the original lines'],
  [{ undo: '[ -e fixed ] || rm -f n2' }, 'n2 could not be read'],
])('after %j, the change is left until the item is restored', async (options, why) => {
  const { set, parts } = await changed(options)
  expect(await healOpenLeases({ ...parts, by: 'heal' })).toEqual({ healed: [], left: [expect.stringContaining(why)] })
  for (const file of ['n2', 'fixed']) set(file, '50')
  expect(await healOpenLeases({ ...parts, by: 'heal' })).toEqual({
    healed: ['the change to `inSync.licence`: every copy shows the original lines'],
    left: [],
  })
})

test('lines that nobody can restore are reported by two heals, and then block no run', async () => {
  const { parts } = await changed({ undo: ':' })
  const leftBy = async by => (await healRun({ ...parts, by })).left.join('\n')
  for (const by of ['guardian', 'heal']) expect(await leftBy(by)).toMatch(/original lines(?!.*stopped tracking)/s)
  expect(await leftBy('heal')).toMatch(/original lines.*stopped tracking/s)
  expect(await leftBy('heal')).toBe('')
})

test('a journal without the original is undone, and the result says that nothing was read', async () => {
  const { set, get, parts } = await changed()
  set('earlier', `${get('journal').replaceAll(/"original":\{.*?\},/g, '')}\n`)
  const journal = new Journal(join(parts.journal.path, '../earlier'))
  const { healed } = await healOpenLeases({ ...parts, journal, by: 'heal' })
  expect([healed, get('n2')]).toEqual([[expect.stringContaining('the item was not read')], '50'])
})
