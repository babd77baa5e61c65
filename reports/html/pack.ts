// Reduces one scenario's events and logs to what report.html shows, so that they need not stay in memory.
import type { History, OpEvent } from '../../harness/history/history.ts'
import type { Exhibits } from '../evidence.ts'
import type { Report, ScenarioReport } from '../model.ts'
import type { Baseline } from './baseline.ts'
import { failoversOf, type Failover } from './failovers.ts'
import { failuresOf, type FailureMoment } from './failures.ts'
import { packLogs, type PackedLogs } from './logs/pack.ts'
import { mergedLogsOf } from './logs/read.ts'
import { rowsDuring, timelineOf, type TimelineData } from './timeline-data.ts'

/** It refers to no event and no row. */
export interface PackedScenario {
  timeline: TimelineData
  logs: PackedLogs
  failures: FailureMoment[]
  failovers: Failover[]
  /** the passing run that it is compared with */
  baseline: Pick<Baseline, 'run' | 'startedAt' | 'failovers'> | undefined
}

interface Source {
  run: Report
  exhibits: Exhibits
  baseline?: Baseline
}

/** Undefined if the scenario never began. */
export function packScenario(scenario: ScenarioReport, source: Source): PackedScenario | undefined {
  if (scenario.to <= scenario.from) return undefined
  const { run, exhibits, baseline } = source
  const { events, rows: around, phases } = run.read(scenario)
  const rows = rowsDuring(scenario, around)
  const lost = lostWritesIn(events, scenario, run)
  const logs = mergedLogsOf(scenario, { events, run, exhibits })
  const failures = failuresOf(scenario, { events, rows, lost, lines: logs.lines })
  const failovers = failoversOf(scenario, rows, logs.lines)
  return {
    timeline: timelineOf(scenario, { run, events, rows, lost, failures, failovers, phases: phases() }),
    logs: packLogs(logs, scenario, { failures, baseline }),
    failures,
    failovers,
    baseline: baseline && { run: baseline.run, startedAt: baseline.startedAt, failovers: baseline.failovers },
  }
}

function lostWritesIn(events: History, { made }: ScenarioReport, { presentation }: Report): OpEvent[] {
  const lostBy = new Map(
    presentation.allWrites.map(({ create, thing }) => [
      create,
      new Set<unknown>(made.find(tally => tally.thing === thing)?.lost),
    ]),
  )
  return events.filter(
    (event): event is OpEvent =>
      event.type === 'op' && event.phase === 'ok' && lostBy.get(event.f)?.has(event.value) === true,
  )
}
