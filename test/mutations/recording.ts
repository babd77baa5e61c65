// A recorded run that passed, the moments in it at which a mutation can be placed, and how it is judged afterwards.
import { globSync } from 'node:fs'
import { basename, join } from 'node:path'
import { rejudge } from '../../app/run/rejudge.ts'
import { scenariosOf } from '../../harness/check.ts'
import { finalWatchStep } from '../../harness/checks/analysis/recovery.ts'
import { readHistory, type History, type HistoryEvent, type SampleEvent } from '../../harness/history/history.ts'

export interface Span {
  from: number
  to: number
}

export interface Recording {
  name: string
  system: string
  history: History
  /** from the first fault to the end of the watch */
  watched: Span
  /** the watch after the cluster was healthy again */
  recovered: Span
}

export const seed = Number(process.env.HAYWIRE_MUTATION_SEED ?? 1)
export const numRuns = Number(process.env.HAYWIRE_MUTATION_RUNS ?? 3)

export const recordings: Recording[] = globSync(join(import.meta.dirname, 'passing/*.jsonl.gz'))
  .sort()
  .map(recordingAt)

export function recordingAt(path: string): Recording {
  const history = readHistory(path)
  const [{ run, scenario = '' } = {}] = scenariosOf(history)
  const watch = history.filter(event => event.type === 'step' && event.step === finalWatchStep(scenario))
  const recovered = { from: watch[0]!.t, to: watch.at(-1)!.t }
  return {
    name: basename(path, '.jsonl.gz'),
    system: run!.target.system,
    history,
    watched: { from: history.find(({ type }) => type === 'fault')!.t, to: recovered.to },
    recovered,
  }
}

/** As `haywire judge` does it: the run's verdict, and the checks that did not pass. */
export function judged(history: History): { verdict: string; notPassed: string[] } {
  const { rejudged, run } = rejudge({ history, damage: [] })
  const notPassed = rejudged.filter(one => one.verdict !== 'pass')
  return { verdict: run.verdict, notPassed: notPassed.map(({ check, verdict, why }) => `${check}: ${verdict}: ${why}`) }
}

/** A stretch of that length within `span`; `share`, from 0 to 1, says where. */
export function placed({ from, to }: Span, lengthMs: number, share: number): Span {
  const start = from + share * Math.max(0, to - from - lengthMs)
  return { from: start, to: start + lengthMs }
}

export function within({ from, to }: Span, { t }: HistoryEvent): boolean {
  return t >= from && t < to
}

export function isSample(event: HistoryEvent, probe: RegExp): event is SampleEvent {
  return event.type === 'sample' && probe.test(event.probe)
}

/** The probes at endpoints: all of them, and those that send a request. */
export const atEndpoints = /^(?!own-).+-(tcp|https?|reply|kept|ping-cached|ping-fresh)$/
export const requests = /-(https?|reply)$/

export function failed({ value: _, ...sample }: SampleEvent, error: string): SampleEvent {
  return { ...sample, error }
}

export function withValue(sample: SampleEvent, changes: object): SampleEvent {
  return sample.value === undefined ? sample : { ...sample, value: { ...(sample.value as object), ...changes } }
}
