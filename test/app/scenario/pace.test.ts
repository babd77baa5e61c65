// A scenario at the pace of the people who follow it: where it waits, what it says then, and what ends it.
import { expect, onTestFinished, test } from 'vitest'
import { Pace } from '../../../app/scenario/pace.ts'
import { Pauses } from '../../../app/scenario/pauses.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { paceChannel } from '../../../harness/run-context.ts'
import { limited } from '../../../harness/time/deadline.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime } from '../../until-end.ts'

const fault = { kind: 'power-off', node: 'a', title: 'power off a', parameters: {} }
const people = new BroadcastChannel(paceChannel)

function paced({ signal } = {}) {
  const { folder, history, journal } = runFiles()
  // An earlier scenario of the run was cut off after it had shown something.
  history.append(
    { type: 'step', step: 'r#1', phase: 'end', title: 'a serves', outcome: 'pass' },
    { type: 'step', step: 'r#2', phase: 'begin', title: 'b serves' },
  )
  const limit = limited(60_000, signal)
  const pace = new Pace({
    historyPath: `${folder}/history.jsonl`,
    pauses: new Pauses({ history, journal }, limit.signal),
    outlook: { after: () => ['b serves (page 3)'] },
  })
  onTestFinished(() => {
    pace.close()
    limit[Symbol.dispose]()
  })
  const pauses = () => readHistory(`${folder}/history.jsonl`).filter(({ type }) => type === 'pause')
  const held = (phase, { title = 'b serves', stage = 'observe' } = {}) =>
    history.append({
      type: 'step',
      step: 's#1',
      phase,
      title,
      stage,
      ...(phase === 'end' ? { outcome: 'pass' } : {}),
    })
  return { pace, pauses, held, history }
}

test('before a fault it announces the fault and its requirements, and waits for the audience', async () => {
  const { pace, pauses } = paced()
  const waiting = pace.before({ does: 'fault', fault, leftMs: Infinity })
  expect(pauses()).toMatchObject([
    { phase: 'begin', at: 'fault', title: 'power off a', promised: ['b serves (page 3)'] },
  ])
  people.postMessage('board')
  await waiting
  expect(pauses()[1]).toMatchObject({ phase: 'end', by: 'board' })
})

test('before a fault is undone it waits only where something was shown', async () => {
  const { pace, pauses, held } = paced()
  const heal = { does: 'heal', id: 'f1', fault, leftMs: 60_000 }
  await pace.before(heal)
  expect(pauses()).toEqual([])
  held('end', { title: 'the command prints what is expected', stage: 'fault' })
  held('begin')
  held('end')
  const waiting = pace.before(heal)
  expect(pauses()).toMatchObject([{ at: 'proof', title: 'b serves', undoes: 'f1', limitMs: 30_000 }])
  people.postMessage('terminal')
  await waiting
})

test('there is no pause while a step with a time limit is in progress', async () => {
  const { pace, pauses, held } = paced()
  held('begin')
  await pace.before({ does: 'fault', fault, leftMs: Infinity })
  expect(pauses()).toEqual([])
})

test("it pauses before a fault inside a test plan's numbered step", async () => {
  const { pace, pauses, history } = paced({ signal: AbortSignal.abort() })
  history.append({ type: 'step', step: 's#1', phase: 'begin', title: 'Stop a', planStep: { case: '5.1', number: 1 } })
  await pace.before({ does: 'fault', fault, leftMs: Infinity })
  expect(pauses()[0]).toMatchObject({ at: 'fault' })
})

test('it goes on by itself before a fault in force has used up its time', async () => {
  simulateTime()
  const { pace, pauses } = paced()
  await pace.before({ does: 'fault', fault, leftMs: 9000 })
  expect(pauses()).toEqual([])
  await pace.before({ does: 'fault', fault, leftMs: 10_100 })
  expect(pauses()[1]).toMatchObject({ by: 'limit' })
})

test('Ctrl-C ends it', async () => {
  const interrupt = new AbortController()
  const { pace, pauses } = paced({ signal: interrupt.signal })
  const waiting = pace.before({ does: 'fault', fault, leftMs: Infinity })
  interrupt.abort()
  await waiting
  expect(pauses()[1]).toMatchObject({ by: 'end of the run' })
})
