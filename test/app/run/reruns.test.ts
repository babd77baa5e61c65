// Only scenarios affected by an overloaded host are rerun, and the result uses the attempt that counts for each.
import { expect, onTestFinished, test, vi } from 'vitest'
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { ExitError, exitCodes } from '../../../app/exit.ts'
import type { RunResult, ScenarioResult, ScenarioVerdict } from '../../../app/scenario/result.ts'
import { conclude, notRun, rerunFolder, withReruns, type RerunOptions, type Attempts } from '../../../app/run/reruns.ts'
import { overallOf } from './results.ts'

type Ended = [id: string, verdict: ScenarioVerdict, spoiled?: string]

const chosen = (...ids: string[]): CatalogueEntry[] => ids.map(id => ({ id }) as CatalogueEntry)
const late = 'probes were 2 s late or more in one second of twenty'
const scenariosOf = (ended: Ended[]): ScenarioResult[] =>
  ended.map(([id, verdict, spoiled]) => ({
    id,
    title: '',
    verdict,
    covers: [],
    why: '',
    failures: [],
    ...(spoiled === undefined ? {} : { spoiled }),
    clusterInDoubt: false,
  }))
const resultOf = (ended: Ended[], n: number): RunResult =>
  ({
    ...overallOf(scenariosOf(ended)),
    scenarios: scenariosOf(ended),
    outages: ended.map(([scenario]) => ({ scenario, fault: 'cut', ms: n, errorMs: 0 })),
    sightings: [],
    convergences: [],
    made: [{ thing: 'account', acknowledged: 10, refused: 1, unknown: 0, lost: [] }],
  }) as unknown as RunResult

interface Taking extends Partial<RerunOptions> {
  scenarios?: CatalogueEntry[]
  /** is called during each run */
  meanwhile?: () => void
}

/** Fake runs with scripted results, which record the scenarios that they were asked to run. */
async function taken(
  runs: (Ended[] | Error)[],
  { scenarios = chosen('a', 'b', 'c'), meanwhile, ...rerunOptions }: Taking = {},
): Promise<{ asked: string[][]; said: string; takes: Attempts }> {
  const asked: string[][] = []
  let said = ''
  const takes = await withReruns(
    scenarios,
    async (again, earlier) => {
      asked.push(again.map(({ id }) => id))
      meanwhile?.()
      const ended = runs[asked.length - 1] ?? []
      if (ended instanceof Error) throw ended
      return { result: resultOf(ended, asked.length), runDir: earlier ? rerunFolder(earlier) : '/runs/x' }
    },
    {
      reruns: 8,
      calm: async () => true,
      say: text => {
        said += `${text}\n`
      },
      signal: new AbortController().signal,
      ...rerunOptions,
    },
  )
  return { asked, said, takes }
}

test('only scenarios affected by an overloaded host are rerun, until they are conclusive', async () => {
  const { asked, takes } = await taken([
    [
      ['a', 'pass'],
      ['b', 'inconclusive', late],
      ['c', 'unfit', late],
    ],
    [
      ['b', 'inconclusive', late],
      ['c', 'pass'],
    ],
    [['b', 'pass']],
  ])
  expect(asked).toEqual([['a', 'b', 'c'], ['b', 'c'], ['b']])
  const concluded = conclude(takes, false)
  expect(concluded).toMatchObject({
    verdict: 'pass',
    exitCode: 0,
    scenarios: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    takes: { a: '.', b: 'retakes/2', c: 'retakes/1' },
    accounts: { acknowledged: 30 },
  })
  // Each scenario's outages come from the attempt that counts.
  expect(concluded.outages.map(({ scenario, ms }) => [scenario, ms])).toEqual([
    ['a', 1],
    ['c', 2],
    ['b', 3],
  ])
})

test('results from another twin are combined with the rest', async () => {
  const { takes } = await taken([[['a', 'pass']]])
  const elsewhere = { result: resultOf([['b', 'fail']], 2), runDir: rerunFolder(takes) }
  expect(conclude([...takes, elsewhere], false)).toMatchObject({
    verdict: 'fail',
    exitCode: 1,
    scenarios: [{ id: 'a' }, { id: 'b' }],
    takes: { a: '.', b: 'retakes/1' },
  })
})

test.each([
  ['unfit', 3],
  ['interrupted', 130],
] as const)('what was never run keeps the rest from passing for the whole: %s', async (verdict, exitCode) => {
  const { takes } = await taken([[['a', 'pass']]])
  const missing = notRun(takes[0], chosen('b'), { verdict, why: 'the twin did not form' })
  expect(conclude([...takes, missing], false)).toMatchObject({
    verdict,
    exitCode,
    scenarios: [{ id: 'a' }, { id: 'b', why: 'the twin did not form' }],
  })
})

test('a run without reruns keeps its result', async () => {
  const { takes } = await taken([[['a', 'pass']]])
  expect(conclude(takes, false)).toBe(takes[0].result)
})

test('failures and other inconclusive results are not rerun', async () => {
  const { asked, takes } = await taken([
    [
      ['a', 'fail'],
      ['b', 'inconclusive'],
      ['c', 'inconclusive', late],
    ],
    [['c', 'pass']],
  ])
  expect(asked).toEqual([['a', 'b', 'c'], ['c']])
  expect(conclude(takes, false)).toMatchObject({ verdict: 'fail', exitCode: 1 })
})

test('a failed rerun is a failure, whatever is rerun after it', async () => {
  const { takes } = await taken([
    [
      ['a', 'inconclusive', late],
      ['b', 'inconclusive', late],
    ],
    [
      ['a', 'fail'],
      ['b', 'inconclusive', late],
    ],
    [['b', 'pass']],
  ])
  expect(conclude(takes, false)).toMatchObject({ verdict: 'fail', exitCode: 1 })
})

test('no more reruns than allowed, and none while the host stays overloaded', async () => {
  const spoiled: Ended[][] = Array.from({ length: 5 }, () => [['a', 'inconclusive', late]])
  const few = await taken(spoiled, { reruns: 2 })
  expect(few.asked).toHaveLength(3)
  expect(conclude(few.takes, false)).toMatchObject({ verdict: 'inconclusive', exitCode: 4 })
  expect((await taken(spoiled, { reruns: 0 })).asked).toHaveLength(1)
  expect((await taken(spoiled, { calm: async () => false })).said).toContain(
    'no rerun: the host was still overloaded after 5min',
  )
})

test('no rerun if a fault is still active, or --hand-back failed', async () => {
  const unhealed = await taken([
    [
      ['a', 'inconclusive', late],
      ['b', 'unhealed'],
    ],
  ])
  expect(unhealed.said).toContain('no rerun: some faults are not healed')
  expect(conclude(unhealed.takes, false).exitCode).toBe(5)
  const kept = await taken(
    [
      [
        ['a', 'inconclusive', late],
        ['b', 'fail'],
      ],
    ],
    { mayGoOn: () => false },
  )
  expect(kept.asked).toHaveLength(1)
})

test('earlier results are kept if a rerun cannot start', async () => {
  const first: Ended[] = [
    ['a', 'fail'],
    ['b', 'inconclusive', late],
  ]
  const unmade = await taken([first, new ExitError(exitCodes.unfit, 'the twin did not form')])
  expect(unmade.said).toContain('the rerun could not start: the twin did not form')
  expect(conclude(unmade.takes, false)).toMatchObject({ verdict: 'fail', exitCode: 1 })
  const unfit = await taken([[['b', 'inconclusive', late]], [['b', 'unfit']]], { scenarios: chosen('b') })
  expect(conclude(unfit.takes, false)).toMatchObject({ verdict: 'inconclusive', exitCode: 4 })
  await expect(taken([first, new TypeError('a bug')])).rejects.toThrow('a bug')
})

test('an interrupt ends the wait, and prevents the rerun', async () => {
  const interrupt = new AbortController()
  const { asked, said } = await taken([[['a', 'inconclusive', late]]], {
    signal: interrupt.signal,
    calm: async ({ signal }) => {
      interrupt.abort(new Error('SIGINT'))
      signal.throwIfAborted()
      return true
    },
  })
  expect(asked).toHaveLength(1)
  expect(said).toContain('no rerun: interrupted')
})

test('a closing scenario also closes a rerun', async () => {
  const scenarios = [...chosen('a', 'b'), { id: 'back', onlyWith: '--hand-back' } as CatalogueEntry]
  const { asked } = await taken(
    [
      [
        ['a', 'inconclusive', late],
        ['b', 'pass'],
        ['back', 'pass'],
      ],
      [
        ['a', 'pass'],
        ['back', 'pass'],
      ],
    ],
    { scenarios },
  )
  expect(asked).toEqual([
    ['a', 'b', 'back'],
    ['a', 'back'],
  ])
})

test('a suite of hours gets its rerun, and reruns stop an hour after it', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const spoiled: Ended[] = [['a', 'inconclusive', late]]
  const { asked, said } = await taken([spoiled, spoiled, spoiled], {
    meanwhile: () => vi.advanceTimersByTime(2 * 60 * 60_000),
  })
  expect(asked).toHaveLength(2)
  expect(said).toContain('no rerun: the first attempt ended more than 60min ago')
})
