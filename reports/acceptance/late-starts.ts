// Warns that outages count from a later event. Even a short one may then hide the clients' longest wait.
import type { ScenarioReport } from '../model.ts'
import type { ReportWording } from './report.ts'

/** One note for each such event. */
export function sayLateStarts(scenarios: ScenarioReport[], { t, translate }: ReportWording): string[] {
  const events = scenarios
    .flatMap(({ outages }) => outages.flatMap(outage => [outage, ...outage.sightings]))
    .flatMap(({ countedFrom }) => countedFrom ?? [])
  return [...new Set(events)].map(what => t('late-start', { what: translate(what) }))
}
