// A literal run with a failover from node a to node b, whose logs, roles and writes a test can vary.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { assert } from 'vitest'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { presentation } from '../../../harness/systems/generic/presentation.ts'
import { Exhibits } from '../../../reports/evidence.ts'
import type { Baseline } from '../../../reports/html/baseline.ts'
import type { LogEntry } from '../../../reports/html/logs/pack.ts'
import { packScenario, type PackedScenario } from '../../../reports/html/pack.ts'
import { reportOf, type Glossary, type Report } from '../../../reports/model.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { begin, fault, glossary, judged, run, temporaryFolder, verdict } from '../literal.ts'
import { writeSynthetic } from '../synthetic.ts'

const outage = { fault: 'power-off', node: 'a', id: 'f1', errorMs: 10, seenBy: 'writes', affects: 'writes' } as const

/** Writes stall from 10 s to 16 s, and the record `lost` is lost. */
export const generic: Glossary = {
  ...glossary,
  systems: { ssm: { ...presentation, checks: glossary.systems.ssm?.checks ?? [] } },
  measure: () => ({
    outages: [{ ...outage, ms: 6000, from: 10_000, to: 16_000 }],
    made: [{ thing: 'record', acknowledged: 3, refused: 0, unknown: 0, lost: ['lost'] }],
  }),
}

/** A line as the evidence file has it. */
export function logLine(ms: number, text: string, { priority = 'info', program = 'ha[7]' } = {}): string {
  return `${(ms / 1000).toFixed(3).padStart(10)}  ${priority}  ${program}: ${text}\n`
}

export interface Story {
  /** by node */
  logs?: Record<string, string[]>
  /** when b becomes primary */
  promotedAt?: number
  /** the times that the failed check `one-active-at-a-time` cites; without them the run passes */
  failsAt?: number[]
  more?: HistoryEvent[]
  startedAt?: string
}

export interface LiteralRun {
  folder: string
  file: RunFile
  report: Report
  exhibits: Exhibits
}

/** Node a is primary, and loses power from 10 s to 40 s. It is primary again from 50 s if the run fails. */
export function literalRun({ logs = {}, promotedAt = 15_000, failsAt, more = [], startedAt }: Story): LiteralRun {
  const evidence = Object.keys(logs).map(node => ({
    title: `product's logs of ${node}`,
    path: `evidence/${node}.log`,
    contentType: 'text/plain',
  }))
  const roles = Array.from({ length: 199 }, (_, index) => (index + 1) * 1000).flatMap((t): HistoryEvent[] => [
    { t, type: 'sample', probe: 'flight', node: 'a', value: { holds: t < 10_000 || (!!failsAt && t >= 50_000) } },
    { t, type: 'sample', probe: 'flight', node: 'b', value: { holds: t >= promotedAt } },
  ])
  const events: HistoryEvent[] = [
    ...begin,
    ...roles,
    ...more,
    fault(10_000, 'requested', 'power off a'),
    fault(10_100, 'proven'),
    fault(40_000, 'healed'),
    fault(41_000, 'proven-healed'),
    { t: 199_500, type: 'step', step: 'ssm/power-loss#logs', phase: 'end', title: 'logs', evidence },
    { t: 200_000, type: 'scenario', scenario: 'ssm/power-loss', phase: 'end' },
    verdict('one-active-at-a-time', failsAt ? 'fail' : 'pass', 'why', { t: 200_001, at: failsAt ?? [] }),
  ]
  const history = events.toSorted((a, b) => a.t - b.t)
  const file = run(failsAt ? 'fail' : 'pass', startedAt === undefined ? {} : { startedAt })
  const folder = temporaryFolder()
  writeSynthetic(folder, { events: history, run: file, files: {} })
  mkdirSync(join(folder, 'evidence'))
  for (const [node, lines] of Object.entries(logs))
    writeFileSync(join(folder, 'evidence', `${node}.log`), `journal 0 s to 200 s\n\n${lines.join('')}`)
  const report = reportOf(history, judged(history, file, generic), generic)
  return { folder, file, report, exhibits: new Exhibits(folder) }
}

export function packed({ report, exhibits }: LiteralRun, baseline?: Baseline): PackedScenario {
  const [scenario] = report.scenarios.map(one => packScenario(one, { run: report, exhibits, baseline }))
  assert(scenario)
  return scenario
}

export function entriesOf({ logs }: PackedScenario): LogEntry[] {
  return JSON.parse(gunzipSync(Buffer.from(logs.entries, 'base64')).toString()) as LogEntry[]
}
