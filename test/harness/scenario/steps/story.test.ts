// Every assertion is recorded in the history with what was expected and observed, whatever its outcome.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { AccessError } from '../../../../harness/access.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { ExpectationFailed, Story } from '../../../../harness/scenario/steps/story.ts'
import { runFiles } from '../../../run-files.ts'
import { NoEvidence, ProductError } from '../../../../harness/sources/output.ts'

const signal = new AbortController().signal
const observe = (satisfied: boolean) => async () => ({
  value: 7,
  satisfied,
  observed: satisfied ? 'Normal' : 'Degraded',
})

test.for([
  [new ProductError('Error: no peer'), true, true],
  [new NoEvidence('no answer'), false, undefined],
] as const)('an inconclusive step records whether the product printed an error: %s', async ([error, ...expected]) => {
  const { story, steps } = told()
  const expectation = { check: 'scenario-steps', expected: 'in sync', look: () => Promise.reject(error) }
  await expect(story.step('outer', () => story.expect('inner', expectation))).rejects.toThrow(error.message)
  expect(
    steps()
      .slice(2)
      .map(({ productError }) => productError),
  ).toEqual(expected)
})

test('an assertion that holds gives its value, and is written with check, rows, expectation and evidence', async () => {
  const { story, steps } = told()
  story.stage('observe')
  const evidence = async () => [story.keepText('page of the VIP', 'Normal')]
  expect(
    await story.expect('the page', {
      check: 'gui-as-documented',
      rows: ['SSM-02'],
      expected: 'Normal',
      look: observe(true),
      evidence,
    }),
  ).toBe(7)
  expect(steps()).toMatchObject([
    { phase: 'begin', step: 'ssm/x#1', stage: 'observe', title: 'the page' },
    {
      phase: 'end',
      step: 'ssm/x#1',
      check: 'gui-as-documented',
      rows: ['SSM-02'],
      expected: 'Normal',
      outcome: 'pass',
      observed: expect.stringMatching(/^Normal \(after \d+ ms\)$/),
      evidence: [
        {
          title: 'page of the VIP',
          contentType: 'text/plain',
          path: expect.stringMatching(/^evidence\/ssm-x\/01-page-of-the-vip-.*\.txt$/),
        },
      ],
    },
  ])
})

test('one that does not hold is written as a failure, with evidence, and rejects', async () => {
  const { story, steps, folder } = told()
  const failed = story.expect('the page', {
    check: 'gui-as-documented',
    expected: 'Normal',
    within: '20ms',
    look: observe(false),
    evidence: async () => [story.keepText('page', 'Degraded')],
  })
  await expect(failed).rejects.toThrow(ExpectationFailed)
  await expect(failed).rejects.toThrow(/^the page: expected Normal; not within 20ms: the page\n.*: Degraded$/)
  const [, end] = steps()
  expect(end).toMatchObject({ outcome: 'fail' })
  expect(existsSync(join(folder, String((end as { evidence: { path: string }[] }).evidence[0]?.path)))).toBe(true)
  expect(story.unsettled).toEqual([])
})

test('an SSH timeout is unknown, but an unreachable server is a failure', async () => {
  const { story, steps } = told()
  const blind = (kind: 'timeout' | 'host-changed' | 'unreachable') =>
    story.expect('ha_status', {
      check: 'console-as-documented',
      expected: 'running',
      within: '20ms',
      look: async () => {
        throw new AccessError(kind, 'no answer')
      },
    })
  await expect(blind('timeout')).rejects.not.toThrow(ExpectationFailed)
  await expect(blind('host-changed')).rejects.not.toThrow(ExpectationFailed)
  await expect(blind('unreachable')).rejects.toThrow(ExpectationFailed)
  expect(steps().filter(step => 'outcome' in step)).toMatchObject([
    { outcome: 'unknown' },
    { outcome: 'unknown' },
    { outcome: 'fail' },
  ])
})

test('one that was cut off is unknown, not failed', async () => {
  const stop = new AbortController()
  const { story, steps } = told({ signal: stop.signal })
  const waiting = story.expect('the page', {
    check: 'gui-as-documented',
    expected: 'Normal',
    within: '9s',
    look: observe(false),
  })
  stop.abort(new Error('interrupted'))
  await expect(waiting).rejects.not.toThrow(ExpectationFailed)
  expect(steps().at(-1)).toMatchObject({ outcome: 'unknown', observed: 'interrupted' })
})

test('a check that is left out asserts nothing, and says so', async () => {
  const { story, steps } = told({ without: ['gui-as-documented'] })
  expect(
    await story.expect('the page', {
      check: 'gui-as-documented',
      rows: ['SSM-02'],
      expected: 'Normal',
      look: observe(false),
    }),
  ).toBeUndefined()
  expect(steps()).toEqual([
    expect.objectContaining({ phase: 'end', title: 'the page (not checked: gui-as-documented is left out)' }),
  ])
  expect(steps()[0]).not.toHaveProperty('outcome')
})

test('the side effect of an assertion happens even if its check is left out', async () => {
  const { story, steps } = told({ without: ['licensing-as-documented'] })
  let registered = 0
  const register = () => {
    registered += 1
    return Promise.reject(new Error('refused'))
  }
  const asserted = { check: 'licensing-as-documented', expected: 'registered' }
  expect(await story.expect('a product', { ...asserted, acts: true, look: register })).toBeUndefined()
  expect(await story.expect('a product', { ...asserted, look: register })).toBeUndefined()
  expect(registered).toBe(1)
  expect(steps()).toHaveLength(2)
})

test('an assertion that was not awaited is remembered', async () => {
  const { story } = told()
  const forgotten = story
    .expect('the page', { check: 'gui-as-documented', expected: 'Normal', within: '20ms', look: observe(false) })
    .catch(() => undefined)
  expect(story.unsettled).toEqual(['the page'])
  await forgotten
})

test('a step that fails is unknown and rejects with what went wrong', async () => {
  const { story, steps } = told()
  await expect(
    story.step('create an account', async () => {
      throw new Error('no such button')
    }),
  ).rejects.toThrow('no such button')
  expect(steps()).toMatchObject([{ phase: 'begin' }, { phase: 'end', outcome: 'unknown', observed: 'no such button' }])
  expect(await story.step('create another', async () => 'made')).toBe('made')
})

function told({
  without = [],
  ...options
}: { without?: string[]; signal?: AbortSignal; unwatched?: (needs: string[]) => string | undefined } = {}): {
  story: Story
  folder: string
  steps(): object[]
} {
  const { history, folder } = runFiles()
  return {
    folder,
    story: new Story({
      scenario: 'ssm/x',
      history,
      evidenceDir: join(folder, 'evidence'),
      signal,
      without,
      ...options,
    }),
    steps: () => readHistory(join(folder, 'history.jsonl')).filter(({ type }) => type === 'step'),
  }
}

test('an assertion that needs an unavailable reading is reported as not checked', async () => {
  const { story, steps } = told({ unwatched: needs => (needs.includes('event-log') ? 'it has none' : undefined) })
  let looked = 0
  const observe = async () => ({ value: (looked += 1), satisfied: true, observed: 'there' })
  const expectation = { check: 'gui-as-documented', expected: 'an event', look: observe }
  expect(await story.expect('the failover is logged', { ...expectation, needs: ['event-log'] })).toBeUndefined()
  expect(looked).toBe(0)
  expect(steps()).toMatchObject([
    {
      phase: 'end',
      title: 'the failover is logged (not checked)',
      check: 'gui-as-documented',
      unwatched: 'it has none',
    },
  ])
  await story.expect('the page is there', { ...expectation, needs: ['page'] })
  expect(looked).toBe(1)
})
