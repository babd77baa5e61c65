// Makes long runs from a recorded scenario, by repeating it with shifted times and new names.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { finalWatchStep } from '../harness/checks/analysis/recovery.ts'
import {
  historyLine,
  readHistory,
  type HistoryEvent,
  type OpEvent,
  type RunEvent,
  type ScenarioEvent,
} from '../harness/history/history.ts'
import { outlineOf } from '../harness/history/outline.ts'

interface Recording {
  run: RunEvent
  begin: ScenarioEvent
  /** all events except the first and the last of the run */
  body: HistoryEvent[]
  lengthMs: number
}

/** Writes a run folder in which a failover of the SSM twin passes `count` times. Each takes 2 MB of history. */
export function writeManyScenarios(folder: string, count: number): void {
  const { run, begin, body, lengthMs } = recorded('ssm-loss-of-the-holder')
  // Each copy starts with the same primary, which would count as a failback.
  begin.promises = begin.promises?.filter(name => name !== 'no-automatic-failback')
  const ids = Array.from({ length: count }, (_, index) => `${begin.scenario}-${index + 1}`)
  const scenarios = ids.map(id => ({ id, title: begin.title ?? id, covers: begin.covers ?? [] }))
  const evidence = outlineOf(body).flatMap(event => (event.type === 'step' ? (event.evidence ?? []) : []))
  const path = join(folder, 'history.jsonl')
  write(path, historyLine({ ...run, plan: { scenarios, askedByName: true, without: [] } }))
  ids.forEach((id, index) => {
    appendFileSync(path, linesOf(body, index, lengthMs).replaceAll(begin.scenario, id))
    for (const file of evidence) write(join(folder, file.path.replaceAll(begin.scenario, id)), 'not recorded\n')
  })
  const endings = ids.map(id => ({ id, ending: 'pass' as const, why: '' }))
  const events = 1 + count * body.length
  appendFileSync(path, historyLine({ t: count * lengthMs, type: 'end', events, scenarios: endings }))
  const head = { run: run.run, target: run.target.name, seed: run.seed, startedAt: run.clock.utc, versions: {} }
  const ended = scenarios.map(scenario => ({ ...scenario, verdict: 'pass' }))
  const result = { ...head, verdict: 'pass', exitCode: 0, outages: [], scenarios: ended }
  write(join(folder, 'run.json'), JSON.stringify(result))
}

/** Writes the history of one scenario in which a RabbitMQ node loses power `count` times while clients write. */
export function writeManyFaults(path: string, count: number): void {
  const { run, begin, body } = recorded('rabbitmq-loss-of-the-holder')
  const isWatch = (event: HistoryEvent): boolean =>
    event.type === 'step' && event.step === finalWatchStep(begin.scenario)
  const [from = 0, to = 0] = [body.find(({ type }) => type === 'op')?.t, body.findLast(isWatch)?.t]
  const round = body.filter(event => event.t >= from && event.t < to && !isWatch(event))
  const rounds = Array.from({ length: count }, (_, index) => index)
  const renamed = (text: string, index: number): string => text.replaceAll(/(?<=-)\d{6}\b/g, `${index}$&`)
  const append = (events: HistoryEvent[], index: number): void =>
    appendFileSync(path, renamed(linesOf(events, index, to - from), index).replaceAll(/#(?=\d)/g, `#${index}-`))
  write(path, historyLine({ ...run, plan: undefined }))
  append(
    body.filter(({ t }) => t < from),
    0,
  )
  for (const index of rounds) append(round, index)
  const ofAllRounds = <T>(list: T): T =>
    Array.isArray(list) ? (rounds.flatMap(index => JSON.parse(renamed(JSON.stringify(list), index)) as T) as T) : list
  const rest = body.filter(event => event.t >= to || isWatch(event))
  const isRead = (event: HistoryEvent): event is OpEvent => event.type === 'op' && event.f === 'read'
  append(
    rest.filter(event => !isRead(event)),
    count - 1,
  )
  const reads = rest
    .filter(isRead)
    .map(read => ({ ...read, value: ofAllRounds(read.value), contents: ofAllRounds(read.contents) }))
  appendFileSync(path, linesOf(reads, count - 1, to - from))
}

function recorded(name: string): Recording {
  const history = readHistory(join(import.meta.dirname, `../test/mutations/passing/${name}.jsonl.gz`))
  const run = history.find(event => event.type === 'run')
  const begin = history.find(event => event.type === 'scenario')
  if (!run || !begin) throw new Error(`the recording ${name} has no scenario`)
  const body = history.filter(({ type }) => type !== 'run' && type !== 'end')
  return { run, begin, body, lengthMs: Math.ceil(history.at(-1)?.t ?? 0) }
}

/** The events of the repetition with that index. */
function linesOf(events: HistoryEvent[], index: number, lengthMs: number): string {
  const shifted = (event: HistoryEvent): HistoryEvent => {
    const t = event.t + index * lengthMs
    if (event.type === 'fault') return { ...event, t, id: `${event.id}-${index + 1}` }
    if (event.type === 'op') return { ...event, t, id: event.id + index * 1e6 }
    return event.type === 'verdict' ? { ...event, t, at: event.at.map(at => at + index * lengthMs) } : { ...event, t }
  }
  return events.map(event => historyLine(shifted(event))).join('')
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}
