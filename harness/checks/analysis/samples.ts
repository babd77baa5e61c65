// A sample is good, bad or missing. Missing samples never fail a cluster and never pass it, and a lone bad sample needs
// confirmation. All lists here are of one source, in order of time.
import type { ProbeReading } from './evidence.ts'
import { during } from './sorted.ts'
import { gapsIn, type TimeWindow } from './windows.ts'

export interface Sample {
  t: number
  /** when it was answered */
  end: number
  state: 'good' | 'bad' | 'missing'
  /** what is wrong, if it is bad */
  why?: string
  /** it is bad only because a request or a connection got no answer in time */
  timedOut?: boolean
}

/** Consecutive samples in one state, from the start of the first to the start of the last. */
export interface SampleRun extends TimeWindow {
  samples: [Sample, ...Sample[]]
}

/** What is wrong with a sample: undefined if nothing is, and null if the sample cannot tell. */
export type Problem = string | undefined | null

export function sampleOf({ t, end }: Pick<Sample, 't' | 'end'>, why: Problem): Sample {
  return typeof why === 'string' ? { t, end, state: 'bad', why } : { t, end, state: why === null ? 'missing' : 'good' }
}

/** A reading without a value is missing. */
export function classify<T>(
  readings: readonly ProbeReading<T>[],
  wrong: (value: T, reading: ProbeReading<T>) => Problem,
): Sample[] {
  return readings.map(reading => sampleOf(reading, reading.value === undefined ? null : wrong(reading.value, reading)))
}

/** The samples that began and ended in the window. One that ended later may already show the next phase. */
export function takenIn<T extends Pick<Sample, 't' | 'end'>>(window: TimeWindow, samples: readonly T[]): T[] {
  return during(window, samples).filter(({ end }) => end <= window.to)
}

/** One round whenever every source has answered again, so that no answer confirms itself. */
export function roundsOf<T extends Pick<Sample, 't' | 'end'>>(
  sources: readonly (readonly T[])[],
): { t: number; end: number; answers: T[] }[] {
  const round = new Map<number, T>()
  return sources
    .flatMap((own, source) => own.map(answer => ({ answer, source })))
    .sort((a, b) => a.answer.t - b.answer.t)
    .flatMap(({ answer, source }) => {
      if (round.set(source, answer).size < sources.length) return []
      const answers = [...round].sort(([a], [b]) => a - b).map(([, one]) => one)
      round.clear()
      return { t: Math.min(...answers.map(({ t }) => t)), end: Math.max(...answers.map(({ end }) => end)), answers }
    })
}

/** This many lone bad samples within this time are a pattern, such as a crash loop. */
const repeated = { times: 3, withinMs: 60_000 }

/** The runs of bad samples that count: the next answer was bad too, or lone ones keep coming. */
export function confirmedBad(samples: readonly Sample[]): SampleRun[] {
  const runs = runsOf(samples, 'bad')
  const recurring = recurringAmong(runs.filter(run => run.samples.length === 1))
  return runs.filter(run => run.samples.length > 1 || recurring.has(run))
}

/** The brief failures that come too often to be chance. */
export function recurringAmong<T extends TimeWindow>(brief: readonly T[]): Set<T> {
  return new Set(
    brief.flatMap(({ from }, index) => {
      const next = brief.slice(index, index + repeated.times).filter(({ to }) => to - from <= repeated.withinMs)
      return next.length === repeated.times ? next : []
    }),
  )
}

/** The first run of good samples that lasts `forMs`, or that no bad sample follows. */
export function firstStable(samples: readonly Sample[], forMs: number): SampleRun | undefined {
  const lastBad = samples.findLast(({ state }) => state === 'bad')?.t ?? -Infinity
  return runsOf(samples, 'good').find(({ from, to }) => to - from >= forMs || from > lastBad)
}

/** The parts of the window, longer than `gapMs`, without an answer; the whole window if it has none. */
export function uncovered(samples: readonly Sample[], window: TimeWindow, gapMs: number): TimeWindow[] {
  const answers = during(window, samples).filter(({ state }) => state !== 'missing')
  return answers.length === 0 ? [{ from: window.from, to: window.to }] : gapsIn(answers, window, gapMs)
}

/** A missing sample neither ends a run nor belongs to it. */
export function runsOf(samples: readonly Sample[], state: 'good' | 'bad'): SampleRun[] {
  const runs: SampleRun[] = []
  let open: SampleRun | undefined
  for (const sample of samples) {
    if (sample.state === 'missing') continue
    if (sample.state !== state) open = undefined
    else if (open) {
      open.samples.push(sample)
      open.to = sample.t
    } else {
      open = { from: sample.t, to: sample.t, samples: [sample] }
      runs.push(open)
    }
  }
  return runs
}
