// Run folders as `haywire run` writes them, made from a short literal history and judged by the real checks.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { endRun } from '../../../app/run/end.ts'
import { scenarioResultOf } from '../../../app/scenario/outcome.ts'
import type { ScenarioResult } from '../../../app/scenario/result.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { historyLine, HistoryWriter, type HistoryEvent, type ScenarioEvent } from '../../../harness/history/history.ts'
import { nobodyStates } from '../../../harness/scenario/scenario.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { ack, answers, fault, heal, read, interruption } from '../../harness/checks/literal.ts'
import { run } from '../../harness/checks/story.ts'
import { temporaryFolder } from '../literal.ts'
import { markExpected } from '../../../reports/verdict/expected-failures.ts'
import { withRunProblems } from '../../../app/run/run-problems.ts'

export const dataLoss = 'no-acknowledged-account-lost'
export const evidencePath = 'evidence/01-console.txt'

/** The verdict of a run-wide check. */
export const splitBrain: HistoryEvent = {
  t: 20_500,
  type: 'verdict',
  check: 'between',
  verdict: 'fail',
  why: 'two',
  at: [],
}

export interface Happened {
  id?: string
  /** the accounts that are there in the end, of 17 and 18; null: nobody read them back */
  found?: number[] | null
  /** the target has no workload, and its file sets no limit */
  sparse?: boolean
  interrupted?: boolean
  unhealed?: string[]
  spoiled?: string
  strict?: boolean
  /** the checks that are expected to fail */
  expected?: string[]
  /** why the probes may have missed something */
  blind?: string
  exemptions?: ScenarioEvent['exemptions']
  /** events besides those of the scenario */
  more?: HistoryEvent[]
}

/** One scenario whose fault causes an outage of about 4 s. Returns the folder. */
export function recordRun(happened: Happened = {}, folder = join(temporaryFolder(), 'run')): string {
  const { id = 'ssm/cut', interrupted = false, unhealed = [], spoiled, strict, more = [] } = happened
  const scenario = { id, title: 'a partition loses nothing', covers: [] }
  const expectedFailures = happened.expected?.map(check => ({ scenario: id, check, reason: 'OPS-7 <b>' }))
  const plan = { expectedFailures, scenarios: [scenario], askedByName: true, without: [], ...(strict && { strict }) }
  const events = [{ ...run(), plan }, ...scenarioEvents(id, happened)].toSorted((a, b) => a.t - b.t)
  const verdicts = scenariosOf(events).flatMap(view => judgeScenario(view))
  const judged = verdicts.map((verdict): HistoryEvent => ({ t: 20_001, type: 'verdict', ...verdict }))
  const historyPath = join(folder, 'history.jsonl')
  mkdirSync(join(folder, 'evidence'), { recursive: true })
  writeFileSync(join(folder, evidencePath), 'primary-node is active')
  writeFileSync(historyPath, [...events, ...judged, ...more].map(historyLine).join(''))
  const ended: ScenarioResult = scenarioResultOf({ scenario, verdicts, unhealed, interrupted, destroying: [], spoiled })
  const failures = markExpected(ended.failures, expectedFailures ?? [], events, verdicts)
  const results = withRunProblems([{ ...ended, failures }], { blind: happened.blind, open: [] })
  const clock = startClock()
  // The run is 21 s old when it ends.
  const writer = new HistoryWriter(historyPath, { ...clock, startNs: clock.startNs - BigInt(21e9) })
  const about = { run: 'run', target: 'literal', seed: 1, startedAt: run().clock.utc, versions: {}, again: 'again' }
  const result = { ...endRun({ historyPath, runDir: folder }, writer, results), ...about }
  writeFileSync(join(folder, 'run.json'), JSON.stringify(result))
  return folder
}

/** Changes the text of a run's history. */
export function rewrite(folder: string, change: (text: string) => string): string {
  const path = join(folder, 'history.jsonl')
  writeFileSync(path, change(readFileSync(path, 'utf8')))
  return folder
}

export function withoutLines(folder: string, pattern: RegExp): string {
  return rewrite(folder, text => text.replaceAll(/.*\n/g, line => (pattern.test(line) ? '' : line)))
}

/** The same run as a released version wrote it: its history has neither a plan nor an end. */
export function asReleased(folder: string): string {
  return rewrite(withoutLines(folder, /"type":"end"/), text => text.replace(/,"plan":.*/, '}'))
}

function scenarioEvents(
  scenario: string,
  { found = [17, 18], sparse, interrupted, exemptions }: Happened,
): HistoryEvent[] {
  const begin: ScenarioEvent = {
    t: 0.5,
    type: 'scenario',
    scenario,
    phase: 'begin',
    promises: ['every-fault-proven-and-healed', ...(sparse ? [] : [dataLoss])],
    ...(exemptions && { exemptions }),
    bounds: { outageMs: sparse ? 600_000 : 30_000 },
    boundSources: { outageMs: sparse ? nobodyStates : 'the target file' },
    ...(sparse && { unseen: [{ check: dataLoss, why: 'the target has no workload' }] }),
  }
  const evidence = [{ title: 'console', path: evidencePath, contentType: 'text/plain' }]
  const readBack = found ? ['vip', 'primary-node', 'secondary-node'].flatMap(node => read(19, found, node)) : []
  return [
    begin,
    ...(sparse ? [] : [...ack(1, 17), ...ack(18, 18), ...readBack]),
    ...answers(1, 5),
    ...fault(5, 'cut'),
    ...interruption(5, 9),
    ...answers(9, 19),
    ...heal(12, 'cut'),
    { t: 13_000, type: 'step', step: `${scenario}#1`, phase: 'end', title: 'read the console', evidence },
    { t: 20_000, type: 'scenario', scenario, phase: 'end', ...(interrupted && { error: 'interrupted' }) },
  ]
}
