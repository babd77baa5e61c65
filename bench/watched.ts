// A run with the usual probes but no scenario, in which benchmarks take their measurements.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { scenariosOf, type ScenarioView } from '../harness/check.ts'
import type { Duration } from '../harness/time/duration.ts'
import { followFacts, type Facts } from '../harness/history/facts.ts'
import { readHistory, type HistoryWriter } from '../harness/history/history.ts'
import { Journal } from '../harness/leases/journal.ts'
import { beginRun } from '../app/run/begin.ts'
import { startProbes } from '../app/run/probes.ts'
import type { RunContext } from '../harness/run-context.ts'
import { systemOf } from '../harness/systems/index.ts'
import { now, startClock, type RunClock } from '../harness/time/clock.ts'
import { eventually } from '../harness/time/eventually.ts'
import { mainEndpoint, type Bench } from './bench.ts'

/** How long the browser and the consoles may take to start on a busy host. */
const readyWithin: Duration = '60s'
/** An endpoint sample is recorded within this time of its start: its timeout plus the buffering delay. */
const toldWithinMs = 500

export interface Watched extends Bench {
  runDir: string
  context: RunContext
  facts: Facts
  clock: RunClock
  history: HistoryWriter
  journal: Journal
  /** Resolves when the probe reports the endpoint as up or down. It checks only when a fact changes. */
  untilEndpoint(answers: boolean, within: Duration): Promise<void>
  /** Returns what was recorded since that time. */
  seenSince(t: number): Promise<ScenarioView>
}

export async function watched<T>(bench: Bench, measure: (run: Watched) => Promise<T>): Promise<T> {
  const runDir = mkdtempSync(join(tmpdir(), 'haywire-bench-'))
  const clock = startClock()
  using begun = beginRun(clock, {
    runDir,
    target: bench.target,
    seed: 0,
    scenarios: [],
    without: [],
    until: [],
    defects: [],
  })
  const { context, contextPath, history } = begun
  const journal = new Journal(context.journalPath)
  const facts = followFacts(context.historyPath, [])
  const probes = await startProbes({ contextPath, journal })
  try {
    await allSampled(bench, facts)
    return await measure({
      ...bench,
      runDir,
      context,
      facts,
      clock,
      history,
      journal,
      ...seeing(bench, context.historyPath, facts, clock),
    })
  } finally {
    await probes.stop()
    facts.close()
    rmSync(runDir, { recursive: true })
  }
}

/** Waits for slow probes, whose start would otherwise use CPU during a measurement. */
async function allSampled({ target, signal }: Bench, { changed, lastLook }: Facts): Promise<void> {
  await eventually(
    'every probe has a sample',
    async () => {
      const waitedFor = systemOf(target)
        .watch(target)
        .filter(({ probe, node }) => lastLook(probe, node ?? 'harness') === undefined)
      return {
        value: waitedFor,
        satisfied: waitedFor.length === 0,
        observed: `${waitedFor.map(({ probe, node }) => `${probe} ${node ?? ''}`).join(', ')}: not yet`,
      }
    },
    { within: readyWithin, signal, changed },
  )
}

function seeing(
  bench: Bench,
  historyPath: string,
  { changed, lastLook, lastSample }: Facts,
  clock: RunClock,
): Pick<Watched, 'untilEndpoint' | 'seenSince'> {
  const { signal } = bench
  const probeName = (): string => `${mainEndpoint(bench).name}-tcp`
  return {
    async untilEndpoint(answers, within) {
      await eventually(
        `the endpoint is ${answers ? 'up' : 'down'}`,
        async () => {
          const last = lastSample(probeName(), 'harness')
          return {
            value: last,
            satisfied: last !== undefined && (last.error === undefined) === answers,
            observed: last?.error ?? 'it answers',
          }
        },
        { within, every: within, changed, signal },
      )
    },
    async seenSince(t) {
      const until = now(clock) + toldWithinMs
      await eventually(
        'all pending samples are recorded',
        async () => {
          const last = lastLook(probeName(), 'harness') ?? 0
          return { value: last, satisfied: last > until, observed: `the last sample was at ${last} ms` }
        },
        { within: '10s', signal },
      )
      const [view] = scenariosOf(readHistory(historyPath).filter(event => event.type === 'run' || event.t >= t))
      if (!view) throw new Error(`the history ${historyPath} is empty`)
      return view
    },
  }
}
