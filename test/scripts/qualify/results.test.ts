// A stage continues where it stopped, and a failure stands until the code changes.
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { continueStage, resultOf } from '../../../scripts/qualify/results.ts'
import { countOne } from '../../../scripts/summary.ts'

const passed = { counts: countOne(true) }
const failed = { counts: countOne(false) }
const unfinished = { ...passed, unfinished: true }

/** Each item gives its scripted results in turn. `go` resolves with what the items were asked. */
function staged(scripts, more = {}) {
  const out = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  let asked = []
  const items = Object.entries(scripts).map(([name, results]) => ({
    name,
    minutes: 5,
    ...more,
    async run({ out: folder, budgetMinutes }) {
      asked.push({ name, budgetMinutes, continued: existsSync(folder) })
      mkdirSync(folder, { recursive: true })
      const result = results.shift()
      return typeof result === 'function' ? result() : result
    },
  }))
  const stage = { name: 'stage', title: '', items }
  const usual = { out, commit: 'a', minutesLeft: () => Infinity, setUp: async () => true }
  return {
    result: () => resultOf(stage, out),
    async go(session = {}) {
      asked = []
      await continueStage(stage, { ...usual, interrupted: new AbortController().signal, ...session })
      return asked
    },
  }
}

test('a failure stands on the same commit, and runs anew on another', async () => {
  const { go, result } = staged({ good: [passed], bad: [failed, passed] }, { resumes: true })
  await go()
  expect(await go()).toEqual([])
  expect(result()).toMatchObject({ counts: { passed: 1, failed: 1 }, failed: ['bad'], left: [] })
  expect(await go({ commit: 'b' })).toEqual([{ name: 'bad', continued: false }])
  expect(result()).toMatchObject({ counts: { passed: 2, failed: 0 } })
})

test('a suite that need not pass in one run repeats only its failures', async () => {
  const only = scenarios => ({ run: async () => ({ counts: countOne(scenarios.join() === 'any/a'), expected: 1 }) })
  const first = { counts: { passed: 5, failed: 1, skipped: 2 }, wrong: ['any/a'] }
  const { go, result } = staged({ suite: [first] }, { resumes: true, only })
  await go()
  await go({ commit: 'b' })
  expect(result()).toMatchObject({ counts: { passed: 6, failed: 0, skipped: 2 }, expected: 1 })
})

test('a suite that failed before the code changed runs anew once it has ended', async () => {
  const { go, result } = staged({ suite: [{ ...failed, unfinished: true }, failed, passed] }, { resumes: true })
  await go()
  expect(await go({ commit: 'b' })).toEqual([{ name: 'suite', continued: true }])
  expect(await go({ commit: 'b' })).toEqual([{ name: 'suite', continued: false }])
  expect(result()).toMatchObject({ counts: { passed: 1, failed: 0 } })
})

test('a suite gets the rest of the budget, and continues in its folder', async () => {
  const { go, result } = staged({ suite: [unfinished, passed] }, { resumes: true })
  expect(await go({ minutesLeft: () => 30.5 })).toEqual([{ name: 'suite', budgetMinutes: 30, continued: false }])
  expect(result().left).toEqual(['suite'])
  expect(await go()).toEqual([{ name: 'suite', continued: true }])
  expect(result()).toMatchObject({ counts: { passed: 1 }, left: [] })
})

test.for([
  ['does not fit the budget', passed, { minutesLeft: () => 4 }],
  ['has a twin that cannot start', passed, { setUp: async () => false }],
  ['cannot begin', undefined, {}],
])('an item that %s is left', async ([, gives, session]) => {
  const { go, result } = staged({ item: [gives] }, { twin: 'etcd' })
  await go(session)
  expect(result()).toMatchObject({ counts: { passed: 0, failed: 0 }, left: ['item'] })
})

test('an item that Ctrl-C cuts short has no result, and begins again', async () => {
  const interrupt = new AbortController()
  const cutShort = () => {
    interrupt.abort(new Error('interrupted'))
    return failed
  }
  const { go, result } = staged({ first: [cutShort, passed], second: [passed] })
  await expect(go({ interrupted: interrupt.signal })).rejects.toThrow('interrupted')
  expect(result()).toMatchObject({ failed: [], left: ['first', 'second'] })
  expect((await go())[0]).toEqual({ name: 'first', continued: false })
})

test('an item that passes in spite of Ctrl-C keeps its result', async () => {
  const { go, result } = staged({ first: [passed], second: [passed] })
  await expect(go({ interrupted: AbortSignal.abort(new Error('interrupted')) })).rejects.toThrow('interrupted')
  expect(result().left).toEqual(['second'])
})
