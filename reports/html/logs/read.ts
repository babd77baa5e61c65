// Reads the nodes' logs of one scenario from its evidence, and merges them on the run's clock.
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Evidence, History, SampleEvent } from '../../../harness/history/history.ts'
import type { Exhibits } from '../../evidence.ts'
import type { Report, ScenarioReport } from '../../model.ts'
import { plain } from '../../redact.ts'
import { count } from '../../say.ts'
import { sayMoment } from '../words.ts'
import { levelOf, patternMaker, type Level } from './meaning.ts'
import { datedByStamps, withoutStamp } from './stamps.ts'

export interface LogLine {
  t: number
  node: string
  level: Level
  /** `sshd[812]`, or the name of the file */
  program: string
  text: string
  /** equal for lines that differ only in numbers, ids and node names */
  pattern: string
}

export interface MergedLogs {
  /** the nodes whose logs were collected; empty if there is no line at all */
  nodes: string[]
  /** in order of time */
  lines: LogLine[]
  /** what is missing or imprecise, one sentence each */
  notes: string[]
}

interface LogSource {
  /** the events of this scenario */
  events: History
  run: Pick<Report, 'startedAt' | 'target'>
  exhibits: Exhibits
}

export function mergedLogsOf(scenario: ScenarioReport, { events, run, exhibits }: LogSource): MergedLogs {
  const names = run.target.nodes.map(({ name }) => name)
  const patternOf = patternMaker(names)
  const startMs = Date.parse(run.startedAt)
  const files = logEvidenceOf(scenario)
  const read = names.flatMap(node => {
    const path = files.find(({ title }) => title.endsWith(` ${node}`))?.path
    const file = path === undefined ? undefined : exhibits.resolve(path)
    if (file === undefined) return []
    const { entries, notes } = dated(entriesIn(plain(readFileSync(file, 'utf8'))), scenario, startMs)
    const lines = entries.map(({ t, priority, program, text: stamped }): LogLine => {
      const text = withoutStamp(stamped, startMs + t)
      const name = basename(program)
      return { t, node, level: levelOf(priority, stamped), program: name, text, pattern: patternOf(name, text) }
    })
    return [{ node, lines, notes }]
  })
  const samples = events.filter((event): event is SampleEvent => event.type === 'sample' && event.probe === 'logs')
  return {
    nodes: read.some(({ lines }) => lines.length > 0) ? read.map(({ node }) => node) : [],
    lines: read.flatMap(({ lines }) => lines).sort((a, b) => a.t - b.t),
    notes: [...new Set([...samples.flatMap(gapsIn), ...read.flatMap(({ notes }) => notes)])],
  }
}

/** The files that hold the nodes' logs, one for each node. */
export function logEvidenceOf({ id, stages }: ScenarioReport): Evidence[] {
  return stages.flatMap(({ steps }) => steps).find(({ step }) => step === `${id}#logs`)?.evidence ?? []
}

interface Entry {
  t: number
  priority: string
  program: string
  text: string
}

/** Parses what harness/probes/logs.ts writes. An entry, such as a traceback, may have several lines. */
function entriesIn(file: string): Entry[] {
  return file.split(/^(?= *-?\d+\.\d{3} {2}\w+ {2})/m).flatMap(entry => {
    const [, seconds, priority = '', program = '', text = ''] =
      /^ *(-?\d+\.\d{3}) {2}(\w+) {2}(.*?): (.*)$/s.exec(entry) ?? []
    if (seconds === undefined || text.trim() === '') return []
    return [{ t: Math.round(Number(seconds) * 1000), priority, program, text: text.trimEnd() }]
  })
}

/** The journal dates its lines. The lines of a plain file were all recorded with one time, with its path and no pid. */
function dated(all: Entry[], scenario: ScenarioReport, startMs: number): { entries: Entry[]; notes: string[] } {
  const logs = [...Map.groupBy(all, ({ program }) => (/^\/.*[^\]]$/.test(program) ? program : ''))].map(
    ([path, entries]) => {
      if (path === '' || entries.some(({ t }) => t !== entries[0]?.t)) return { entries, notes: [] }
      const stamped = datedByStamps(entries, scenario, startMs)
      const note = stamped
        ? `The times of ${basename(path)} come from its own timestamps, so they depend on the node's clock.`
        : `${basename(path)} has no timestamps that fit this run, so its lines are shown together.`
      return { entries: stamped ?? entries, notes: [note] }
    },
  )
  return { entries: logs.flatMap(({ entries }) => entries), notes: logs.flatMap(({ notes }) => notes) }
}

/** The part of a sample of the probe `logs` that says how complete they are. */
interface Collected {
  since?: number
  startedAt?: number
  logs?: { log: string; dropped: number; error?: string }[]
}

function gapsIn({ node, value, error }: SampleEvent): string[] {
  if (error !== undefined) return [`The logs of ${node} could not be read: ${error}`]
  const { logs, since = 0, startedAt = 0 } = (value ?? {}) as Collected
  return [
    ...(Array.isArray(logs) ? logs : []).flatMap(({ log, dropped, error }) => [
      ...(error === undefined ? [] : [`${node}: ${log} could not be read: ${error}`]),
      ...(dropped > 0 ? [`${node}: ${count(dropped, 'line')} of ${log} were too many to collect.`] : []),
    ]),
    ...(startedAt > since
      ? [`${node} booted at ${sayMoment(startedAt)}. Its last lines before that may not have reached the disk.`]
      : []),
  ]
}
