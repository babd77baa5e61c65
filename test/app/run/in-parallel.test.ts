// Parallel jobs each run once, and an error in one worker is reported and stops the others.
import { expect, test } from 'vitest'
import { inParallel, type ParallelJob } from '../../../app/run/in-parallel.ts'

const at = { others: Promise.resolve(), signal: new AbortController().signal }

test('every job is done once, at most two at a time', async () => {
  const done: string[] = []
  let running = 0
  const gates = ['a', 'b', 'c', 'd'].map(name => ({ name, gate: Promise.withResolvers<void>() }))
  const jobs: ParallelJob[] = gates.map(({ name, gate }) => async worker => {
    running += 1
    expect(running).toBeLessThanOrEqual(2)
    await gate.promise
    done.push(`${name} in ${worker}`)
    running -= 1
  })
  const all = inParallel(jobs, { ...at, workers: 2 })
  await Promise.resolve()
  for (const next of [1, 2, 3, 0]) gates[next]?.gate.resolve()
  await all
  expect(new Set(done.map(said => said[0]))).toEqual(new Set(['a', 'b', 'c', 'd']))
  expect(done.length).toBe(4)
  expect(done).toContain('a in 0')
  expect(done.filter(said => said.endsWith('1')).length).toBeGreaterThan(0)
})

test('the other workers wait until they may start', async () => {
  const may = Promise.withResolvers<void>()
  const begun: number[] = []
  const hold = Promise.withResolvers<void>()
  const all = inParallel(
    [
      async worker => {
        begun.push(worker)
        await hold.promise
      },
      async worker => void begun.push(worker),
    ],
    { ...at, workers: 2, others: may.promise },
  )
  await new Promise(setImmediate)
  expect(begun).toEqual([0])
  may.resolve()
  await new Promise(setImmediate)
  expect(begun).toEqual([0, 1])
  hold.resolve()
  await all
})

test('workers that wait for the first one are released when it finishes', async () => {
  const begun: string[] = []
  await inParallel(
    [
      async () => {
        begun.push('first')
        throw new Error('no engine')
      },
      async () => void begun.push('second'),
    ],
    { ...at, workers: 2, others: new Promise(() => undefined) },
  ).catch((error: unknown) => begun.push(String(error)))
  expect(begun).toEqual(['first', 'Error: no engine'])
})

test('after a failure the other workers finish their current job and stop', async () => {
  const done: string[] = []
  const [begun, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const all = inParallel(
    [
      async () => {
        await begun.promise
        throw new Error('broken')
      },
      async () => {
        begun.resolve()
        await gate.promise
        done.push('under way')
      },
      async () => void done.push('never'),
    ],
    { ...at, workers: 2 },
  )
  setImmediate(() => gate.resolve())
  await expect(all).rejects.toThrow('broken')
  expect(done).toEqual(['under way'])
})

test('no job starts after an interrupt', async () => {
  const interrupt = new AbortController()
  const done: string[] = []
  await inParallel(
    [
      async () => {
        done.push('first')
        interrupt.abort()
      },
      async () => void done.push('second'),
    ],
    { workers: 1, others: Promise.resolve(), signal: interrupt.signal },
  )
  expect(done).toEqual(['first'])
})

test("the earliest error is reported, not the first worker's", async () => {
  const [begun, over] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  await expect(
    inParallel(
      [
        async () => {
          begun.resolve()
          await over.promise
          throw new Error('what came of it')
        },
        async () => {
          await begun.promise
          setImmediate(() => over.resolve())
          throw new Error('what began it')
        },
      ],
      { ...at, workers: 2 },
    ),
  ).rejects.toThrow('what began it')
})
