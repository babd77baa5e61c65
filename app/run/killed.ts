// Judges what a killed run had recorded, so that its finished scenarios count and no failure is lost with it.
import { appendFileSync, closeSync, openSync, readSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { framesOf, untilKilled, viewOf } from '../../harness/history/frames.ts'
import { endOfHistory, hasTornLastLine, HistoryWriter, type NewEvent } from '../../harness/history/history.ts'
import { lastLineOf } from '../../harness/history/lines.ts'
import { HistoryFile } from '../../harness/history/reader.ts'
import { message } from '../../harness/message.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { startClock } from '../../harness/time/clock.ts'
import { writeReports } from '../../reports/index.ts'
import type { StartedRun } from '../../reports/test-plan/earlier-runs.ts'
import { openRun } from '../../reports/verdict/open-run.ts'
import { recordedCustomChecks, recordedVerdicts, type CheckVerdict } from '../../reports/verdict/recorded.ts'
import { unfinished, type ScenarioResult } from '../scenario/result.ts'
import { redactRun } from '../targets/redaction.ts'
import { endRun } from './end.ts'
import { asUsage, writeResult } from './folder.ts'
import { glossary } from './glossary.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { sharedContextPath } from '../../harness/run-context.ts'

/** Gives a part of a suite the verdicts, the end, the run.json and the report that it never wrote. */
export async function endKilledPart({ folder, run: head }: StartedRun): Promise<void> {
  const historyPath = join(folder, 'history.jsonl')
  const history = new HistoryFile(historyPath)
  if (!history.outline.some(({ type }) => type === 'end')) {
    const writer = writerAfter(history, historyPath)
    const resultOf = judgeKilled(history, writer, message('case.run-killed', 'Haywire was stopped abruptly'))
    endRun({ historyPath, runDir: folder }, writer, (head.plan?.scenarios ?? []).map(resultOf))
  }
  const { versions, shard } = head.suite ?? {}
  const endedAt = new Date(Date.parse(head.clock.utc) + history.lastT).toISOString()
  // A folder counts as damaged until it has a run.json.
  writeResult(folder, 'run.json', { ...openRun(folder, glossary()).run, versions, shard, endedAt })
  for (const run of registeredRuns()) if (run.contextPath === sharedContextPath({ runDir: folder })) redactRun(run)
  const { run } = await writeReports(folder, { glossary: glossary(), allureReport: false, alone: true })
  writeResult(folder, 'run.json', run)
}

type Head = Parameters<typeof unfinished>[0]

/** Records the verdicts of the scenario that was running. The returned function gives any scenario's result. */
export function judgeKilled(history: HistoryFile, writer: HistoryWriter, why: string): (one: Head) => ScenarioResult {
  writer.append(...unrecordedVerdicts(history).map(asEvent))
  return scenario => recordedResult(scenario, history, why)
}

/** The run of a test plan keeps its finished cases without an end, so only a failure is added to it. */
export function recordLastFailures(folder: string): void {
  const path = join(folder, 'history.jsonl')
  try {
    const history = new HistoryFile(path)
    const failed = unrecordedVerdicts(history).filter(({ verdict }) => verdict === 'fail')
    if (failed.length > 0) writerAfter(history, path).append(...failed.map(asEvent))
  } catch (error) {
    throw asUsage(folder, error)
  }
}

/** Those of the scenario that was running. */
function unrecordedVerdicts(history: HistoryFile): CheckVerdict[] {
  const frame = framesOf(history.outline).at(-1)
  if (!frame?.begin) return []
  const recorded = recordedVerdicts(history.outline).filter(({ scenario }) => scenario === frame.scenario)
  const view = untilKilled(viewOf(frame, history))
  return judgeScenario(view, undefined, recordedCustomChecks(recorded, view)).filter(
    ({ check }) => !recorded.some(one => one.check === check),
  )
}

function asEvent(verdict: CheckVerdict): NewEvent {
  return { type: 'verdict', ...verdict }
}

/** Drops an incomplete last line. The clock goes on from the last event, because this may be another machine. */
function writerAfter({ lastT }: HistoryFile, path: string): HistoryWriter {
  if (hasTornLastLine(path)) truncateSync(path, endOfLines(path))
  else if (lastLineOf(path) !== '') appendFileSync(path, '\n')
  const clock = startClock()
  return new HistoryWriter(path, { ...clock, startNs: clock.startNs - BigInt(Math.ceil(lastT * 1e6)) })
}

/** The offset after the last line break. A character that was cut in two has another length once it is decoded. */
function endOfLines(path: string): number {
  const tail = Buffer.alloc(Buffer.byteLength(lastLineOf(path)) + 1)
  const from = endOfHistory(path) - tail.length
  const file = openSync(path, 'r')
  readSync(file, tail, 0, tail.length, from)
  closeSync(file)
  return from + tail.lastIndexOf('\n') + 1
}

/** The recorded verdicts decide a finished scenario: an ending never makes them better. */
function recordedResult(scenario: Head, { outline }: HistoryFile, why: string): ScenarioResult {
  const frame = framesOf(outline).find(one => one.scenario === scenario.id)
  const outcomes = recordedVerdicts(outline).flatMap(one => (one.scenario === scenario.id ? one.verdict : []))
  const result = unfinished(scenario, why)
  const hasFailed = outcomes.includes('fail')
  // An error without a failure may be a Ctrl-C just before the kill.
  const isFinished = frame?.end && outcomes.length > 0 && (hasFailed || frame.end.error === undefined)
  return isFinished
    ? { ...result, verdict: hasFailed ? 'fail' : 'pass', why: '' }
    : { ...result, doubt: result.why, unfinished: true }
}
