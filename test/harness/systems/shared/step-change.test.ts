// A step's `undo`, on two nodes that log their commands to one file.
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { stepChangeKind } from '../../../../harness/systems/shared/source-steps/step-change.ts'
import { until } from '../../../until-end.ts'
import { faultContract } from '../../faults/contract.ts'
import { lab } from './step-lab.ts'

faultContract({
  title: 'a command',
  kind: stepChangeKind(async () => ({ primary: 'n1', wasUnhealthy: false })),
  async open() {
    const { change, access, files } = lab()
    await change('true', 'true')
    return { access, fault: files.journal.read().leases[0].fault }
  },
})

test('the guardian undoes the changes newest first, each with its own node', async () => {
  const { change, logs, log, heal, remaining, files } = lab()
  await change('true', logs('first $HAYWIRE_NODE'))
  await change('true', logs('second $HAYWIRE_NODE'), { on: ['n1', 'n2'] })
  await change('true', logs('third $HAYWIRE_PRIMARY'), { undoOn: 'primary' })
  expect((await heal()).left).toEqual([])
  expect(log()).toEqual(['third n2', 'second n2', 'second n1', 'first n1'])
  expect([remaining(), files.faults()]).toEqual([[], []])
})

test('an undo that an earlier release has journalled without a proof is left to the user', async () => {
  const { change, logs, log, heal, files } = lab()
  await change('true', logs('deleted'))
  const { path } = files.journal
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('"proof":', '"unused":'))
  for (const by of ['guardian', 'heal', 'heal']) expect((await heal(by)).left[0]).toContain('by hand: on n1: echo')
  expect([(await heal('heal')).left, log()]).toEqual([[], []])
})

test('after Ctrl-C, the undo waits for its command, and no other node is changed', async () => {
  const { change, logs, log, path, steps, interrupt } = lab()
  const command = `${logs('begun')}; until [ -e ${path}.go ]; do sleep 0.01; done; sleep 0.2; ${logs('done')}`
  const running = Promise.allSettled([change(command, logs('undone'), { on: ['n1', 'n2'] })])
  await until(() => log().length > 0)
  interrupt.abort()
  writeFileSync(`${path}.go`, '')
  await Promise.all([steps.undo(), running])
  expect(log()).toEqual(['begun', 'done', 'undone'])
})

test('a failed undo is left, stops no other, and is repeated only by `haywire heal`', async () => {
  const { change, logs, log, heal, remaining } = lab()
  await change('true', logs('older'))
  await change('true', `${logs('newer')} && false`)
  for (const by of ['harness', 'guardian', 'heal']) expect((await heal(by)).left).toHaveLength(1)
  expect([log(), remaining()]).toEqual([['newer', 'older', 'newer'], ['not-undone']])
})

test('an undo that failed while the cluster was recovering is repeated', async () => {
  const { change, logs, path, heal } = lab({ wasUnhealthy: true })
  await change('true', `${logs('try')}; test $(wc -l < ${path}) = 2`)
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
  [false, ['unfinished']],
])(
  'if a failed click has left the page untouched (%s), the remaining changes are %j',
  async ([isUntouched, listed]) => {
    const { t, access, remaining } = lab()
    access.readSource = async () => ({
      answer: null,
      problem: 'failed',
      shown: '',
      value: '',
      output: { text: '', isUntouched },
    })
    await expect(t.run(deletion)).rejects.toThrow('failed')
    expect(remaining()).toEqual(listed)
  },
)

test('a step does not pass if the page refuses it', async () => {
  const { t, access } = lab()
  access.readSource = async () => ({
    answer: true,
    shown: 'Denied',
    value: '',
    output: { text: '', refusal: 'Denied' },
  })
  await expect(t.run(deletion)).rejects.toThrow('reported "Denied"')
})
