// Makes long runs from one recorded scenario, by repeating it with shifted times and new names.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { historyLine, readHistory, type HistoryEvent } from '../harness/history/history.ts'
import { outlineOf } from '../harness/history/outline.ts'

/** A failover of the SSM twin that passed: 2 MB of history in 100 s. */
export const usualRecording = join(import.meta.dirname, '../test/mutations/passing/ssm-loss-of-the-holder.jsonl.gz')

/** Writes a run folder in which the recording's only scenario runs `count` times. */
export function writeManyScenarios(folder: string, count: number, recording = usualRecording): void {
  const history = readHistory(recording)
  const outline = outlineOf(history)
  const run = outline.find(event => event.type === 'run')
  const [begin, end] = outline.filter(event => event.type === 'scenario')
  if (!run || !begin || !end) throw new Error(`${recording} has no complete scenario`)
  const lengthMs = Math.ceil(history.at(-1)?.t ?? 0)
  const body = history.filter(({ type }) => type !== 'run' && type !== 'end')
  const ids = Array.from({ length: count }, (_, index) => `${begin.scenario}-${index + 1}`)
  const scenarios = ids.map(id => ({ id, title: begin.title ?? id, covers: begin.covers ?? [] }))
  const path = join(folder, 'history.jsonl')
  mkdirSync(folder, { recursive: true })
  writeFileSync(path, historyLine({ ...run, plan: { scenarios, askedByName: true, without: [] } }))
  ids.forEach((id, index) => {
    const lines = body.map(event => historyLine(shifted(event, index, lengthMs))).join('')
    appendFileSync(path, lines.replaceAll(begin.scenario, id))
  })
  const endings = ids.map(id => ({ id, ending: 'pass' as const, why: '' }))
  appendFileSync(
    path,
    historyLine({ t: count * lengthMs, type: 'end', events: 1 + count * body.length, scenarios: endings }),
  )
  for (const { path } of outline.flatMap(event => (event.type === 'step' ? (event.evidence ?? []) : [])))
    for (const id of ids) {
      const file = join(folder, path.replaceAll(begin.scenario, id))
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, 'The recording has no evidence files.\n')
    }
  const head = { run: run.run, target: run.target.name, seed: run.seed, startedAt: run.clock.utc, versions: {} }
  const result = { ...head, verdict: 'pass', exitCode: 0, outages: [] }
  const ended = scenarios.map(scenario => ({ ...scenario, verdict: 'pass' }))
  writeFileSync(join(folder, 'run.json'), JSON.stringify({ ...result, scenarios: ended }))
}

/** The event in the repetition with that index. */
function shifted(event: HistoryEvent, index: number, lengthMs: number): HistoryEvent {
  const t = event.t + index * lengthMs
  if (event.type === 'fault') return { ...event, t, id: `${event.id}-${index + 1}` }
  return event.type === 'verdict' ? { ...event, t, at: event.at.map(at => at + index * lengthMs) } : { ...event, t }
}
