// Workers die or stall and the database restarts, yet every job completes once and no lab ever has two owners.
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { Fleet, type Job, type Taken } from '../../../app/fleet/jobs.ts'
import { holdSeconds, labStates } from '../../../app/fleet/labs.ts'
import { work } from '../../../app/fleet/worker.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { noPostgres, startPostgres, type Postgres } from './postgres.ts'

const labs = ['lab-a', 'lab-b', 'lab-c', 'lab-d']

type ListedFailure =
  | { does: 'count'; job: string }
  | { does: 'act'; lab: string; epoch: number; asked: number; acted: number }

describe.skipIf(noPostgres)('a fleet (needs PostgreSQL on this machine)', () => {
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await startPostgres()
  })
  afterAll(() => postgres[Symbol.asyncDispose]())

  test('eight workers, killed and stopped at random, and a database that restarts: 200 jobs are done, each once', async () => {
    const file = join(temporaryFolder(), 'told.jsonl')
    await using fleet = await Fleet.open({ url: postgres.url })
    const jobs = Array.from({ length: 200 }, (_, n): Job => {
      const lab = labs[n % 8]
      return { batch: 'b', name: `job-${n}`, words: ['wait', String(1 + (n % 5))], ...(lab && { lab }) }
    })
    await fleet.add(jobs)

    const random = randomOf(7)
    let started = 0
    const ended: Promise<unknown>[] = []
    const start = (): ChildProcess => {
      const program = join(import.meta.dirname, 'worker-process.ts')
      const worker = spawn(process.execPath, [program, postgres.url, `w${(started += 1)}`, file, ...labs], {
        stdio: 'ignore',
      })
      onTestFinished(() => void worker.kill('SIGKILL'))
      ended.push(once(worker, 'exit'))
      return worker
    }
    const workers = new Map(Array.from({ length: 8 }, start).map((worker, n) => [`w${n + 1}`, worker]))
    const done = async (): Promise<number> => (await fleet.jobs()).filter(({ state }) => state === 'completed').length
    // All labs are in use when their workers stall, two of them for longer than a hold lasts.
    let holders: ChildProcess[] = []
    while (holders.length < labs.length)
      holders = (await labStates(fleet.database)).flatMap(({ holder = '' }) => workers.get(holder) ?? [])
    // They have to come back, so others are killed.
    const others = [...workers.values()].filter(worker => !holders.includes(worker))
    const resumed = holders.map(async (holder, index) => {
      holder.kill('SIGSTOP')
      await pause(index % 2 === 0 ? holdSeconds * 1000 + 3000 : 2000)
      holder.kill('SIGCONT')
    })
    for (let blow = 0; blow < 8; blow++) {
      await pause(300 * random())
      if (blow === 4) await postgres.restart()
      const at = Math.floor(others.length * random())
      others[at]?.kill('SIGKILL')
      others[at] = start()
    }
    while ((await done().catch(() => 0)) < jobs.length) await pause(200)
    await Promise.all(resumed)
    for (const worker of [...holders, ...others]) worker.kill('SIGTERM')
    await Promise.all(ended)

    const states = (await fleet.jobs()).map(({ data, state }) => `${data.name} ${state}`)
    expect(states.toSorted()).toEqual(jobs.map(({ name }) => `${name} completed`).toSorted())
    const told = existsSync(file)
      ? readFileSync(file, 'utf8')
          .trimEnd()
          .split('\n')
          .map(line => JSON.parse(line) as ListedFailure)
      : []
    const counts = told.flatMap(told => (told.does === 'count' ? told.job : []))
    expect(counts.filter((job, index) => counts.indexOf(job) !== index)).toEqual([])
    const acts = told.flatMap(told => (told.does === 'act' ? told : []))
    expect(acts.length).toBeGreaterThan(100)
    // A worker must be refused once another one with a later epoch has acted.
    const late = acts.filter(act =>
      acts.some(other => other.lab === act.lab && other.epoch > act.epoch && other.acted < act.asked),
    )
    expect(late).toEqual([])
  }, 180_000)

  test('a stalled worker cannot complete a job that another one has taken over', async () => {
    await using fleet = await Fleet.open({ url: postgres.url, worker: 'w', pollEverySeconds: 1 })
    await fleet.add([{ batch: 'b', name: 'one', words: [] }])
    const first = (await fleet.take(undefined))!
    await fleet.database.executeSql(`update haywire_jobs.job set heartbeat_on = now() - interval '1 min'`)
    let second: Taken | undefined
    while (!second) second = await fleet.take(undefined)
    expect([await fleet.keep(first), await fleet.keep(second)]).toEqual([false, true])
    expect(await fleet.end(first, { exitCode: 1 })).toBe(false)
    await fleet.putBack(first, 'late')
    expect(await fleet.end(second, { exitCode: 0 })).toBe(true)
    // As if the connection broke after the database had committed.
    expect(await fleet.end(second, { exitCode: 0 })).toBe(true)
    const [job] = (await fleet.jobs()).filter(({ data }) => data.name === 'one')
    expect(job).toMatchObject({ state: 'completed', output: { exitCode: 0, attempt: 1 } })
  })

  test('twice the workers need half the time: all stay busy until the last job', async () => {
    await using fleet = await Fleet.open({ url: postgres.url })
    const roundsOf = async (workers: number): Promise<number> => {
      const jobs = Array.from({ length: 16 }, (_, n) => ({ batch: `${workers}`, name: `${n}`, words: [] }))
      await fleet.add(jobs)
      const done = new AbortController()
      let counted = 0
      let rounds = 0
      // A job waits until each worker has one.
      let round = Promise.withResolvers<void>()
      let waiting = 0
      const perform = async (): Promise<{ exitCode: number }> => {
        const { promise, resolve } = round
        if ((waiting += 1) === workers) {
          rounds += 1
          waiting = 0
          round = Promise.withResolvers()
          resolve()
        }
        await promise
        return { exitCode: 0 }
      }
      await Promise.all(
        Array.from({ length: workers }, () =>
          work({
            fleet,
            places: [undefined],
            signal: done.signal,
            say: () => undefined,
            perform,
            counted: () => (counted += 1) === jobs.length && done.abort(),
          }),
        ),
      )
      return rounds
    }
    expect([await roundsOf(2), await roundsOf(4)]).toEqual([8, 4])
  })
})

/** Numbers from 0 to 1, always the same for a seed (mulberry32). */
function randomOf(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }
}
