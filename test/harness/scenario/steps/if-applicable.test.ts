// A conditional requirement is not checked if the healthy cluster's answer is unreadable, but needs an answer.
import { expect, test } from 'vitest'
import { AccessError } from '../../../../harness/access.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { expectIfApplicable } from '../../../../harness/scenario/steps/if-applicable.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { Unreadable } from '../../../../harness/unreadable.ts'
import { runFiles } from '../../../run-files.ts'

test.for([
  {
    error: new Unreadable('it has no table'),
    ending: { title: 'one zone (not checked)', unwatched: 'it has no table' },
  },
  { error: new AccessError('broken', 'the session ended'), ending: { title: 'one zone', outcome: 'unknown' } },
])('$error.message', async ({ error, ending }) => {
  const { folder, history } = runFiles()
  const { signal } = new AbortController()
  const story = new Story({ scenario: 'any/test', history, evidenceDir: folder, signal, without: [] })
  const conditional = { check: 'console-as-documented', expected: 'UTC', find: () => Promise.reject(error) }
  await Promise.allSettled([expectIfApplicable(story, 'one zone', conditional)])
  expect(readHistory(`${folder}/history.jsonl`).at(-1)).toMatchObject(ending)
})
