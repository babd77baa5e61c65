// A step's `undo`, on two nodes that log their commands to one file.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readHistory } from '../../../../harness/history/history.ts'
import { stepChangeKind } from '../../../../harness/systems/shared/source-steps/step-change.ts'
import { remainingChangesIn, changesToShow } from '../../../../reports/verdict/remaining-changes.ts'
import { until } from '../../../until-end.ts'
import { faultContract } from '../../faults/contract.ts'
import { lab } from './step-lab.ts'

faultContract({
  title: 'a command',
  kind: stepChangeKind(async () => undefined),
  async open() {
    const { t, access, files } = lab()
    await t.run('true', { undo: 'true' })
    return { access, fault: files.journal.read().leases[0].fault }
  },
})

test('the guardian undoes the changes newest first, each with its own node', async () => {
  const { t, logs, log, heal, remaining, files } = lab()
  await t.run('true', { undo: logs('first $HAYWIRE_NODE') })
  await t.run('true', { undo: logs('second $HAYWIRE_NODE'), on: ['n1', 'n2'] })
  await t.run('true', { undo: { command: logs('third $HAYWIRE_PRIMARY'), on: 'primary' } })
  expect((await heal()).left).toEqual([])
  expect(log()).toEqual(['third n2', 'second n2', 'second n1', 'first n1'])
  expect([remaining(), files.faults()]).toEqual([[], []])
})

test.for([
  { command: 'echo monitor is in use; exit 1' },
  { command: 'echo monitor is taken', expect: 'Added' },
  { command: 'echo monitor already exists' },
  { command: 'exit 9', exitCode: 9 },
  { command: 'exit 9', exitCode: 'any' },
])('after %j, the undo is listed instead of run', async source => {
  const { t, logs, log, steps, heal, files } = lab()
  await t.run('true', { undo: logs('earlier') })
  await Promise.allSettled([t.run(source, { undo: logs('deleted') })])
  expect([await steps.undo(), (await heal()).left, log()]).toEqual([[], [], ['earlier']])
  const changes = remainingChangesIn(readHistory(join(files.folder, 'history.jsonl')))
  expect(changesToShow(changes, true)).toMatchObject([{ why: 'uncertain', undo: `on n1: ${logs('deleted')}` }])
})

test.for([0, 9])('a step that accepts any exit code passes with %i, although its undo does not run', async code => {
  const { t, ended, remaining } = lab()
  expect(await ended(t.run({ command: `exit ${code}`, exitCode: 'any' }, { undo: 'true' }))).toMatch(/^pass/)
  expect(remaining()).toEqual(['uncertain'])
})

test('if the run is killed during a step, its undo is left to the user', async () => {
  const { t, logs, log, heal, files, path } = lab()
  await t.run(`cp ${files.journal.path} ${path}.journal`, { undo: logs('deleted') })
  writeFileSync(files.journal.path, readFileSync(`${path}.journal`))
  for (const by of ['guardian', 'heal', 'heal']) expect((await heal(by)).left[0]).toContain('by hand: on n1: echo')
  expect([(await heal('heal')).left, log()]).toEqual([[], []])
})

test('after Ctrl-C, the undo waits for its command, and no other node is changed', async () => {
  const { t, logs, log, path, steps, interrupt } = lab()
  const command = `${logs('begun')}; until [ -e ${path}.go ]; do sleep 0.01; done; sleep 0.2; ${logs('done')}`
  const running = Promise.allSettled([t.run(command, { undo: logs('undone'), on: ['n1', 'n2'] })])
  await until(() => log().length > 0)
  interrupt.abort()
  writeFileSync(`${path}.go`, '')
  await Promise.all([steps.undo(), running])
  expect(log()).toEqual(['begun', 'done', 'undone'])
})

test('a failed undo is left, stops no other, and is repeated only by `haywire heal`', async () => {
  const { t, logs, log, heal, remaining } = lab()
  await t.run('true', { undo: logs('older') })
  await t.run('true', { undo: { command: `${logs('newer')}; echo Later`, expect: 'Done' } })
  for (const by of ['harness', 'guardian', 'heal']) expect((await heal(by)).left).toHaveLength(1)
  expect([log(), remaining()]).toEqual([['newer', 'older', 'newer'], ['not-undone']])
})

test('an undo that fails in a pipeline is left', async () => {
  const { t, heal } = lab()
  await t.run('true', { undo: 'false | cat' })
  expect((await heal()).left).toHaveLength(1)
})

test('an undo that failed while the cluster was recovering is repeated', async () => {
  const { t, logs, path, heal } = lab({ wasUnhealthy: true })
  await t.run('true', { undo: `${logs('try')}; test $(wc -l < ${path}) = 2` })
  expect((await heal()).left).toEqual([])
})

test("commands without an undo and tasks remain, but not a fault's task", async () => {
  const { t, story, remaining } = lab()
  await t.run('true')
  await story.ask({ text: 'Mute the pager', task: true })
  await story.ask({ text: 'Pull the cable', task: true }, new AbortController().signal)
  await expect(t.run('false')).rejects.toThrow('exited 1')
  expect(remaining()).toEqual(['no-undo', 'task', 'unfinished'])
})

const deletion = { page: 'http://127.0.0.1/', steps: [{ click: 'Delete' }], expect: 'Users' }

test.for([
  [true, []],
  [false, ['uncertain']],
])(
  'if a failed click has left the page untouched (%s), the remaining changes are %j',
  async ([isUntouched, listed]) => {
    const { t, access, logs, log, steps, remaining } = lab()
    access.readSource = async () => ({
      answer: null,
      problem: 'failed',
      shown: '',
      value: '',
      output: { text: '', isUntouched },
    })
    await expect(t.run(deletion, { undo: { clientCommand: logs('undone') } })).rejects.toThrow('failed')
    expect([await steps.undo(), log(), remaining()]).toEqual([[], [], listed])
  },
)

test('neither a step nor its undo passes if the page refuses it', async () => {
  const { t, access, heal } = lab()
  await t.run('true', { undo: deletion })
  access.readSource = async () => ({
    answer: true,
    shown: 'Denied',
    value: '',
    output: { text: '', refusal: 'Denied' },
  })
  await expect(t.run(deletion)).rejects.toThrow('reported "Denied"')
  expect((await heal()).left).toEqual([expect.stringContaining('reported "Denied"')])
})
