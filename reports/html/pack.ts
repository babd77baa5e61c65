// Packs the data for the timeline's script: every sample of an endpoint, and all other states as stretches.
import type { History, OpEvent, SampleEvent } from '../../harness/history/history.ts'
import type { Writes, Presentation } from '../../harness/presentation.ts'
import type { Row, Stretch } from '../lanes.ts'
import type { Report, ScenarioReport } from '../model.ts'
import { oneLine } from '../redact.ts'
import { sayOutage } from '../say.ts'

interface TimelineData {
  startUtc: string
  legend: Presentation['legend']
  rows: PackedRow[]
  made: PackedWrites[]
  scenarios: PackedScenario[]
}

interface PackedRow {
  label: string
  /** another observer of the subject of the row above */
  thin: boolean
  strip?: Strip
  /** from, to, style, text */
  stretches?: [from: number, to: number, style: string, text: string][]
}

/** Three columns of equal length, base64 of little-endian numbers. */
interface Strip {
  /** Uint32, units of 10 µs since the run's start */
  t: string
  /** Uint16, units of 10 µs; the largest stands for that much or more */
  took: string
  /** Uint8, index into `words` */
  code: string
  /** the first means that it responded */
  words: string[]
}

/** The times of acknowledged, refused and unknown writes: base64 of Uint32, in units of 10 µs. */
export interface PackedWrites {
  things: string
  ok: string
  fail: string
  info: string
}

interface PackedScenario {
  from: number
  to: number
  stages: { from: number; to: number; stage: string }[]
  steps: { from: number; to: number; title: string; outcome: string }[]
  faults: { title: string; requested?: number; proven?: number; healed?: number; provenHealed?: number }[]
  /** `row`: the row of the endpoint that did not respond, or -1 if no single row shows it */
  outages: { from: number; to: number; text: string; row: number }[]
  findings: { t: number; text: string }[]
}

export function timelineOf(history: History, report: Report): TimelineData {
  const nodes = report.target.nodes.map(({ name }) => name)
  const { rows } = report.read({ from: -Infinity, to: Infinity })
  return {
    startUtc: report.startedAt,
    legend: report.presentation.legend,
    rows: rows.map((row, index) => packedRow(row, rows[index - 1], nodes)),
    made: report.presentation.allWrites.flatMap(writes => madeBy(history, writes) ?? []),
    scenarios: report.scenarios.filter(({ from, to }) => to > from).map(scenario => packedScenario(scenario, rows)),
  }
}

function packedRow(row: Row, above: Row | undefined, nodes: string[]): PackedRow {
  const thin = row.about === 'node' && above?.name === row.name
  const label = thin ? row.by : [row.name, row.by].filter(Boolean).join(' ')
  return row.every
    ? { label, thin, strip: stripOf(row.samples) }
    : {
        label,
        thin,
        stretches: row.stretches.map(stretch => [
          round(stretch.from),
          round(stretch.to),
          styleOf(stretch, nodes),
          stretch.text,
        ]),
      }
}

/** `active`, `active+marked`, or `node1` for a stretch that names the primary or an upstream. */
function styleOf({ style, holder: primary, upstream, marked }: Stretch, nodes: string[]): string {
  const node = primary ?? upstream
  return `${node === undefined ? style : `node${nodes.indexOf(node)}`}${marked ? '+marked' : ''}`
}

const tick = 100

function stripOf(samples: SampleEvent[]): Strip {
  const t = new Uint32Array(samples.length)
  const took = new Uint16Array(samples.length)
  const code = new Uint8Array(samples.length)
  const words = ['responds']
  samples.forEach((sample, index) => {
    t[index] = Math.max(0, Math.round(sample.t * tick))
    took[index] = Math.min(65_535, Math.round((sample.tookMs ?? 0) * tick))
    if (sample.error === undefined) return
    const word = oneLine(sample.error).slice(0, 60)
    const known = words.indexOf(word, 1)
    code[index] = known > 0 ? known : words.length < 255 ? words.push(word) - 1 : 254
  })
  return { t: base64(t), took: base64(took), code: base64(code), words }
}

function base64(column: Uint32Array | Uint16Array | Uint8Array): string {
  return Buffer.from(column.buffer, column.byteOffset, column.byteLength).toString('base64')
}

function round(t: number): number {
  return Math.round(t * 10) / 10
}

function madeBy(history: History, { create, thing }: Writes): PackedWrites | undefined {
  const ended = history.filter(
    (event): event is OpEvent => event.type === 'op' && event.f === create && event.phase !== 'invoke',
  )
  if (ended.length === 0) return undefined
  const column = (phase: OpEvent['phase']): string =>
    base64(
      Uint32Array.from(
        ended.filter(event => event.phase === phase),
        ({ t }) => Math.max(0, Math.round(t * tick)),
      ),
    )
  return { things: `${thing}s`, ok: column('ok'), fail: column('fail'), info: column('info') }
}

function packedScenario({ from, to, stages, faults, outages, checks }: ScenarioReport, rows: Row[]): PackedScenario {
  return {
    from,
    to,
    stages: stages.map((stage, index) => ({
      from: stage.from,
      to: stages[index + 1]?.from ?? to,
      stage: stage.stage,
    })),
    steps: stages
      .flatMap(stage => stage.steps)
      .map(step => ({
        from: step.from,
        to: step.to ?? to,
        title: oneLine(step.title),
        outcome: step.outcome ?? '',
      })),
    faults: faults.map(({ title, phases }) => ({
      title: oneLine(title),
      requested: phases.requested?.t,
      proven: phases.proven?.t,
      healed: phases.healed?.t,
      provenHealed: phases['proven-healed']?.t,
    })),
    outages: outages.flatMap(({ from, to, ms, errorMs, seenBy }) =>
      from === undefined || to === undefined || to <= from
        ? []
        : [
            {
              from,
              to,
              text: sayOutage(ms, errorMs),
              row: rows.findIndex(({ name, by }) => `${name} ${by}` === seenBy),
            },
          ],
    ),
    findings: checks
      .filter(({ verdict }) => verdict === 'fail')
      .flatMap(({ title, at }) => at.map(t => ({ t, text: title }))),
  }
}
