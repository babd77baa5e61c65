// Scenarios on parallel twins form one run, and those affected by the parallel load are rerun one at a time.
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { ExitError, exitCodes } from '../../../app/exit.ts'
import { conclude, type RunAttempt } from '../../../app/run/reruns.ts'
import { piecesOf, runParts, type Part, type PartsRun } from '../../../app/run/run-parts.ts'
import type { RunResult, ScenarioResult } from '../../../app/scenario/result.ts'
import type { OpenTarget } from '../../../app/targets/open-target.ts'
import { overallOf } from './results.ts'

const part = (name: string, ...ids: string[]): Part => ({
  target: { name } as OpenTarget,
  wanted: [],
  scenarios: ids.map(id => ({ id }) as CatalogueEntry),
})

const resultOf = (ids: string[], how: (id: string) => Partial<ScenarioResult>): RunResult => {
  const scenarios = ids.map(id => ({ id, verdict: 'pass', why: '', ...how(id) }) as ScenarioResult)
  return {
    ...overallOf(scenarios),
    scenarios,
    outages: [],
    sightings: [],
    convergences: [],
    made: [],
  } as unknown as RunResult
}

/**
 * A run whose attempts end as `how` says. `done` lists what each worker ran, `cleared` when the other twins were
 * removed.
 */
async function ran(
  parts: [Part, ...Part[]],
  how: (id: string, nth: number) => Partial<ScenarioResult> | Error,
  more: Partial<PartsRun> = {},
): Promise<{ takes: RunAttempt[]; done: string[]; out: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const out = join(folder, 'run')
  const done: string[] = []
  const times = new Map<string, number>()
  const takes = await runParts(parts, {
    name: 'x',
    out,
    workers: 2,
    reruns: 0,
    mayGoOn: () => true,
    signal: new AbortController().signal,
    say: () => undefined,
    calm: async () => true,
    clear: async () => void done.push('the neighbours are removed'),
    async runPart({ target, scenarios }, worker, begin) {
      const ids = scenarios.map(({ id }) => id)
      done.push(`${ids.join()} on ${target.name} in lane ${worker + 1}`)
      const ended = new Map(
        ids.map(id => {
          times.set(id, (times.get(id) ?? 0) + 1)
          return [id, how(id, times.get(id) ?? 0)]
        }),
      )
      const failed = [...ended.values()].find(end => end instanceof Error)
      if (failed) throw failed
      const runDir = begin()
      await new Promise(setImmediate)
      return { runDir, result: resultOf(ids, id => ended.get(id) as Partial<ScenarioResult>) }
    },
    ...more,
  })
  return { takes, done, out }
}

test('pieces get shorter, and none has two clusters', () => {
  const ids = (from: number, to: number): string[] => Array.from({ length: to - from }, (_, at) => String(from + at))
  const pieces = piecesOf([part('a', ...ids(0, 13)), part('b', ...ids(13, 16))], 2)
  expect(pieces.map(({ target, scenarios }) => `${target.name}${scenarios.length}`)).toEqual([
    'a4',
    'a3',
    'a3',
    'a2',
    'a1',
    'b1',
    'b1',
    'b1',
  ])
  expect(pieces.flatMap(({ scenarios }) => scenarios.map(({ id }) => id))).toEqual(ids(0, 16))
})

test('each scenario runs once, on one of the workers, and all are in one folder', async () => {
  const { takes, done, out } = await ran([part('a', '1', '2', '3'), part('b', '4')], () => ({}))
  expect(done).toHaveLength(4)
  expect(new Set(done.map(said => said.slice(-6)))).toEqual(new Set(['lane 1', 'lane 2']))
  const { verdict, scenarios } = conclude(takes as [RunAttempt, ...RunAttempt[]], false)
  expect([verdict, scenarios.map(({ id }) => id).sort()]).toEqual(['pass', ['1', '2', '3', '4']])
  expect(takes[0]?.runDir).toBe(out)
  expect(new Set(takes.map(({ runDir }) => relative(out, runDir)))).toEqual(
    new Set(['', 'retakes/1', 'retakes/2', 'retakes/3']),
  )
  expect(existsSync(join(out, 'retakes/3'))).toBe(true)
})

test('scenarios affected by parallel load are rerun one at a time; failures stand', async () => {
  const { takes, done } = await ran([part('a', '1', '2'), part('b', '3')], (id, nth) =>
    id === '1' ? { verdict: 'fail' } : nth === 1 ? { verdict: 'inconclusive', spoiled: 'late' } : {},
  )
  expect(done.slice(3)).toEqual(['the neighbours are removed', '2 on a in lane 1', '3 on b in lane 1'])
  const { verdict, scenarios } = conclude(takes as [RunAttempt, ...RunAttempt[]], false)
  expect(verdict).toBe('fail')
  expect(scenarios.map(({ id, verdict }) => `${id} ${verdict}`).sort()).toEqual(['1 fail', '2 pass', '3 pass'])
})

test('a twin that does not start in parallel is retried by itself', async () => {
  const unfit = new ExitError(exitCodes.unfit, 'it did not form')
  const { takes, done } = await ran([part('a', '1'), part('b', '2')], (id, nth) =>
    id === '2' && nth === 1 ? unfit : {},
  )
  expect(done.at(-1)).toBe('2 on b in lane 1')
  expect(conclude(takes as [RunAttempt, ...RunAttempt[]], false).verdict).toBe('pass')
})

test('a twin that started unhealthy is not rerun if the host was not overloaded', async () => {
  const { takes } = await ran([part('a', '1'), part('b', '2')], (id, nth) =>
    id === '2' && nth === 1 ? { verdict: 'unfit', clusterInDoubt: true } : {},
  )
  expect(conclude(takes as [RunAttempt, ...RunAttempt[]], false).verdict).toBe('unfit')
})

test.each([1, 2])('an unhealed fault is never reported as an interrupt (%i workers)', async workers => {
  const interrupt = new AbortController()
  const unhealed = new ExitError(exitCodes.unhealed, 'interrupted twice: healing was stopped')
  const how = (id: string): Error | object => {
    if (id === '1') return {}
    interrupt.abort(new Error('interrupted by SIGINT'))
    return unhealed
  }
  const running = ran([part('a', '1'), part('b', '2')], how, { workers, signal: interrupt.signal })
  await expect(running).rejects.toBe(unhealed)
})

test('where the first twin does not come up nothing else is tried', async () => {
  const unfit = new ExitError(exitCodes.unfit, 'no engine')
  const done: string[] = []
  const runPart = async ({ target }: Part): Promise<RunAttempt> => {
    done.push(target.name)
    throw unfit
  }
  await expect(ran([part('a', '1'), part('b', '2')], () => ({}), { runPart })).rejects.toBe(unfit)
  expect(done).toEqual(['a'])
})

test.each([1, 2])('an interrupt before any cluster is up is not an error (%i workers)', async workers => {
  const interrupt = new AbortController()
  const runPart = async (): Promise<RunAttempt> => {
    interrupt.abort(new Error('interrupted by SIGINT'))
    throw new DOMException('The operation was aborted', 'AbortError')
  }
  const running = ran([part('a', '1', '2')], () => ({}), { workers, runPart, signal: interrupt.signal })
  await expect(running).rejects.toThrow(
    expect.objectContaining({
      code: exitCodes.interrupted,
      message: 'interrupted by SIGINT before any cluster was touched',
    }),
  )
})

test('an interrupt stops all workers, and lists what did not run', async () => {
  const interrupt = new AbortController()
  const { takes, done } = await ran(
    [part('a', '1', '2', '3', '4')],
    () => {
      interrupt.abort(new Error('interrupted by SIGINT'))
      return { verdict: 'interrupted' }
    },
    { signal: interrupt.signal },
  )
  expect(done).toEqual(['1 on a in lane 1'])
  const { verdict, scenarios } = conclude(takes as [RunAttempt, ...RunAttempt[]], false)
  expect([verdict, scenarios.map(({ id }) => id).sort()]).toEqual(['interrupted', ['1', '2', '3', '4']])
  expect(scenarios.find(({ id }) => id === '4')?.why).toBe('interrupted by SIGINT')
})
