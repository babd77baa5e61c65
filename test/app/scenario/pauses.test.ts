// Asking a person: what each answer records, and that nothing but an answer in time passes.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { Pauses, type OpenQuestion } from '../../../app/scenario/pauses.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { askToDo, attend, type Answer } from '../../../harness/person.ts'
import { paceChannel } from '../../../harness/run-context.ts'
import { Story } from '../../../harness/scenario/steps/story.ts'
import { either, limited } from '../../../harness/time/deadline.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

const green = { text: 'The panel is green' }
const ada = { by: 'Ada', via: 'board' } as const

function attended(signal = untilEnd()) {
  const { folder, history, journal } = runFiles()
  const pauses = new Pauses({ history, journal }, signal)
  const evidenceDir = join(folder, 'evidence')
  const story = new Story({ scenario: 's', history, evidenceDir, signal, without: [], person: pauses.ask.bind(pauses) })
  const presenter = new BroadcastChannel(paceChannel)
  onTestFinished(() => presenter.close())
  const asked = () =>
    new Promise<OpenQuestion>(resolve => (presenter.onmessage = ({ data }) => data.question && resolve(data.question)))
  const answer = ({ pause }: { pause: string }, given: Partial<Answer>) =>
    presenter.postMessage({ pause, answer: { ...ada, ...given } })
  const events = () => readHistory(join(folder, 'history.jsonl'))
  const lastStep = () => events().findLast(event => event.type === 'step')
  return { folder, journal, story, presenter, asked, answer, events, lastStep }
}

test.for([
  [false, 'pass', 'pass', 'confirmed by Ada: rack 4', undefined],
  [false, 'fail', 'fail', 'reported as failed by Ada: rack 4', 'ExpectationFailed'],
  [false, 'unknown', 'unknown', 'Ada could not tell: rack 4', 'NotAttested'],
  [true, 'pass', undefined, 'done by Ada: rack 4', undefined],
  [true, 'unknown', 'unknown', 'Ada could not do it: rack 4', 'NotAttested'],
] as const)('task: %s, answer: %s', async ([task, outcome, recorded, observed, thrown]) => {
  const { folder, story, asked, answer, lastStep } = attended()
  const asking = story.ask({ ...green, task }).then(
    () => undefined,
    (error: Error) => error.name,
  )
  answer(await asked(), { outcome, note: 'rack 4', photo: { type: 'jpeg', base64: btoa('pixels') } })
  expect(await asking).toBe(thrown)
  expect(lastStep()?.outcome).toBe(recorded)
  expect(lastStep()).toMatchObject({ observed, attested: { ...ada, note: 'rack 4' } })
  expect(readFileSync(join(folder, lastStep()?.evidence?.[0]?.path ?? ''), 'utf8')).toBe('pixels')
})

test('questions come one at a time, and neither "continue" nor the answer to another ends one', async () => {
  const { story, presenter, asked, answer } = attended()
  const both = Promise.allSettled([story.ask(green), story.ask({ text: 'The fan runs' })])
  const first = await asked()
  answer(first, { outcome: 'pass' })
  const second = await asked()
  presenter.postMessage('terminal')
  answer(first, { outcome: 'pass' })
  answer(second, { outcome: 'fail' })
  expect((await both).map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
})

test("without an answer it ends before a fault's deadline, and has used none of the timeouts", async () => {
  simulateTime()
  using scenario = limited(1000)
  using injecting = limited(1000, scenario.signal)
  using driver = either(injecting.signal)
  const { story, journal, lastStep } = attended(scenario.signal)
  const deadlineNs = String(process.hrtime.bigint() + 50_000_000_000n)
  journal.append({ type: 'lease', id: 'f', phase: 'requested', by: 'harness', fault: {}, deadlineNs } as never)
  journal.append({ type: 'lease', id: 'f', phase: 'injected', by: 'harness' })
  await expect(story.ask(green, driver.signal)).rejects.toThrow('nobody answered within 45 s')
  expect([lastStep()?.outcome, lastStep()?.attested]).toEqual(['unknown', undefined])
  await pause(999)
  expect(driver.signal.aborted).toBe(false)
  await pause(2)
  expect(scenario.expired).toBe(true)
})

test('a fault can ask for its undo after Ctrl-C, and can withdraw a task', async () => {
  const { story, asked, answer, lastStep } = attended(AbortSignal.abort())
  using _ = attend((task, signal) => story.ask(task, signal))
  const plugging = askToDo('Plug cable 3 back in', untilEnd())
  answer(await asked(), { outcome: 'pass' })
  expect(await plugging).toEqual(ada)

  const seen = new AbortController()
  const switching = askToDo('Switch a on', seen.signal)
  await asked()
  seen.abort(new Error('a responds'))
  await expect(switching).rejects.toThrow('a responds')
  expect([lastStep()?.phase, lastStep()?.outcome, story.unsettled]).toEqual(['end', undefined, []])
})

test('without a person a task is refused at once', async () => {
  await expect(askToDo('Pull cable 3', untilEnd())).rejects.toThrow('a person has to do this: Pull cable 3')
})
