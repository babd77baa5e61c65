// What a step reads becomes its evidence automatically.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readHistory } from '../../../../harness/history/history.ts'
import { giveUpPage, note } from '../../../../harness/scenario/steps/notes.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { runFiles } from '../../../run-files.ts'

const picture = async () => Buffer.from('png')
const reads = (title: string, text: string) => note(title, { title, text: () => text })
const expected = { check: 'console-as-documented', expected: 'Normal' }

test('an assertion keeps only what its last poll read', async () => {
  const { story, kept } = told()
  let polls = 0
  await story.expect('the status', {
    ...expected,
    within: '9s',
    every: '1ms',
    look: async () => {
      polls += 1
      if (polls === 1) reads('status on the other node', 'Degraded')
      reads('status', `look ${polls}`)
      return { value: polls, satisfied: polls === 3, observed: 'it' }
    },
  })
  expect(kept()).toEqual([[{ title: 'status', text: 'look 3' }]])
})

test('if the last poll before a timeout reads nothing, the previous one is kept', async () => {
  const { story, kept } = told()
  const waits = story.expect('the status', {
    ...expected,
    within: '30ms',
    look: async signal => {
      signal.throwIfAborted()
      reads('status', 'Degraded')
      throw new Error('no answer')
    },
  })
  await expect(waits).rejects.toThrow()
  expect(kept()).toEqual([[{ title: 'status', text: 'Degraded' }]])
})

test('concurrent assertions keep their own notes', async () => {
  const { story, kept } = told()
  const expects = (node: string) =>
    story.expect(node, {
      ...expected,
      look: async () => {
        await Promise.resolve()
        reads(`status on ${node}`, node)
        return { value: node, satisfied: true, observed: node }
      },
    })
  await Promise.all([expects('one'), expects('two')])
  expect(kept()).toEqual([[{ title: 'status on one', text: 'one' }], [{ title: 'status on two', text: 'two' }]])
})

test('a step keeps what it read, also where it fails', async () => {
  const { story, kept } = told()
  await story.step('change it', async () => reads('set', 'OK'))
  const fails = story.step('change it again', async () => {
    reads('set', 'ERROR')
    throw new Error('refused')
  })
  await expect(fails).rejects.toThrow('refused')
  expect(kept()).toEqual([[{ title: 'set', text: 'OK' }], [{ title: 'set', text: 'ERROR' }]])
})

test('a page is pictured where it is the point, or where something is wrong', async () => {
  const { story, kept } = told()
  const page = { title: 'page', text: () => 'words', picture }
  const samples = (satisfied: boolean, consoles: boolean) =>
    story
      .expect('it', {
        ...expected,
        look: async () => {
          if (consoles) reads('status', 'Normal')
          note('tab', page)
          return { value: 1, satisfied, observed: 'it' }
        },
      })
      .catch(() => undefined)
  await samples(true, false)
  await samples(true, true)
  await samples(false, true)
  const [status, words, png] = [
    { title: 'status', text: 'Normal' },
    { title: 'page', text: 'words' },
    { title: 'page', text: 'png' },
  ]
  expect(kept()).toEqual([
    [words, png],
    [status, words],
    [status, words, png],
  ])
})

test('a page that is given up stays open for its picture, and no longer', async () => {
  const { story, kept } = told()
  let open = true
  const close = async () => {
    open = false
  }
  const fails = story.expect('the page', {
    ...expected,
    look: async () => {
      note('tab', {
        title: 'page',
        text: () => 'Internal error',
        picture: async () => Buffer.from(open ? 'open' : 'closed'),
      })
      await giveUpPage('tab', close)
      throw new Error('not the page')
    },
  })
  await expect(fails).rejects.toThrow()
  expect(kept()).toEqual([
    [
      { title: 'page', text: 'Internal error' },
      { title: 'page', text: 'open' },
    ],
  ])
  expect(open).toBe(false)
  open = true
  await giveUpPage('tab', close)
  expect(open).toBe(false)
})

test('a scenario that reads without end keeps a few megabytes, and pictures of what passed are left out first', async () => {
  const { story, kept } = told()
  const large = async () => Buffer.alloc(900_000)
  for (let step = 0; step < 4; step += 1)
    await story.step('look', async () => note('tab', { title: 'page', text: () => 'words', picture: large }))
  expect(kept().map(each => each.length)).toEqual([2, 2, 1, 1])
})

function told() {
  const { history, folder } = runFiles()
  const story = new Story({
    scenario: 'ssm/x',
    history,
    evidenceDir: join(folder, 'evidence'),
    signal: new AbortController().signal,
    without: [],
  })
  const kept = () =>
    readHistory(join(folder, 'history.jsonl')).flatMap(event =>
      event.type === 'step' && event.phase === 'end'
        ? [
            (event.evidence ?? []).map(({ title, path }) => ({
              title,
              text: readFileSync(join(folder, path), 'utf8'),
            })),
          ]
        : [],
    )
  return { story, kept }
}
