// A scenario that asks a person is recognized without a declaration, and never starts unattended.
import { expect, test } from 'vitest'
import { needingPerson } from '../../../app/catalogue/needs-person.ts'
import { resultIfNotStarted } from '../../../app/scenario/may-begin.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import type { Story } from '../../../harness/scenario/steps/story.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'

const target = openTarget('keepalived').described
const doing = (id: string, body: (t: { story: Story }) => unknown, needs: string[] = []) =>
  ({ id, needs, covers: [], body }) as unknown as Scenario
const asks = doing('asks', ({ story }) => story.ask({ text: 'The panel is green' }))

test('a question, a task and the declared need each need a person', async () => {
  const task = doing('task', ({ story }) => story.ask({ text: 'Insert the key', task: true }))
  const others = [doing('declared', () => undefined, ['person']), doing('plain', () => undefined)]
  expect(await needingPerson(target, [asks, task, ...others])).toEqual(['asks', 'task', 'declared'])
})

test.for([
  [false, 'skipped'],
  [true, undefined],
] as const)('attended: %s', async ([attended, verdict]) => {
  const session = { context: { target, attended, needPerson: ['asks'] }, interrupted: untilEnd(), ...runFiles() }
  expect((await resultIfNotStarted(asks, session as never))?.verdict).toBe(verdict)
})
