// A passed test plan opens with the timeline of its longest outage, which its cases would push far down the page.
import type { ScenarioReport } from '../model.ts'
import { casesRunBy } from '../test-plan/places.ts'
import type { RunReport } from '../test-plan/results.ts'
import { html, type Markup } from './markup.ts'
import type { PackedScenario } from './pack.ts'
import { readout, timelineChart } from './timeline-figure.ts'

/** It is drawn from the data in that scenario's own section. */
export function leadingTimeline(
  { scenarios, plan }: RunReport,
  packed: (PackedScenario | undefined)[],
): Markup | false {
  const longestMs = ({ outages }: ScenarioReport): number => Math.max(-1, ...outages.map(({ ms }) => ms))
  const [scenario] = scenarios.filter((_, index) => packed[index]).sort((a, b) => longestMs(b) - longestMs(a))
  const index = scenario ? scenarios.indexOf(scenario) : -1
  const data = packed[index]?.timeline
  if (!scenario || !data) return false
  const heading = `Timeline of ${casesRunBy(scenario.id, plan).join(', ') || scenario.title}`
  return html`<section class="card leading"><figure data-timeline="${index + 1}">
${timelineChart(data, { heading, title: scenario.title })}
<div class="beside">${readout}</div>
</figure></section>`
}
