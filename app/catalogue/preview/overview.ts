// The opening of a dry run: a table of the scenarios, one total time, and everything that will not run.
import type { PlannedCase } from '../../../harness/history/history.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'
import { count } from '../../../reports/say.ts'
import { sayMinutes } from '../../../reports/terminal/progress.ts'
import type { Preview, ScenarioPreview } from './preview.ts'

export interface OverviewOptions {
  /** the scenarios that were not chosen; `why` continues a sentence: `which destroys the cluster` */
  leftOut?: { id: string; why: string }[]
  repeat?: number
  /** in minutes */
  soak?: number | undefined
  workers?: number | 'auto'
}

/** The preview of one cluster, and the time that it takes to start it or connect to it. */
export type ClusterPreview = Preview & { startMs: number }

export function overviewOf(clusters: ClusterPreview[], options: OverviewOptions): string[] {
  const title = clusters[0]?.testPlan?.title
  const omitted = omissionsOf(clusters, options)
  return [
    ...(title ? [`test plan: ${title}`] : []),
    ...tableOf(clusters),
    ...totalOf(clusters, options),
    ...(omitted.length > 0 ? ['', ...omitted] : []),
  ]
}

/** The cases of the test plan that the scenario runs. */
export function casesOf({ id }: ScenarioPreview, { testPlan }: Preview): PlannedCase[] {
  return testPlan?.cases.filter(({ scenario }) => displayId('scenario', scenario ?? '') === id) ?? []
}

export function toRun({ scenarios }: Preview): ScenarioPreview[] {
  return scenarios.filter(({ skipped }) => !skipped)
}

function tableOf(clusters: ClusterPreview[]): string[] {
  const all = clusters.flatMap(toRun)
  const row = (number: string, time: string, faults: string, name: string): string =>
    `${number.padEnd(3)} ${time.padStart(10)}  ${faults.padStart(6)}  ${name}`
  return [
    row('#', 'time', 'faults', clusters[0]?.testPlan ? 'case' : 'scenario'),
    ...clusters.flatMap(cluster => [
      row('-', sayMinutes(cluster.startMs), '', `prepare ${cluster.target.name}, ${cluster.target.description}`),
      ...toRun(cluster).map(one => {
        const faults = one.steps.filter(({ does }) => does === 'fault').length
        const notes = `${one.warning ? ' [destructive]' : ''}${one.needsPerson ? ' [needs a person]' : ''}`
        return row(
          `${all.indexOf(one) + 1}`,
          sayMinutes(one.times.expectedMs),
          `${faults}`,
          nameOf(one, cluster) + notes,
        )
      }),
    ]),
  ]
}

function nameOf(scenario: ScenarioPreview, cluster: Preview): string {
  const cases = casesOf(scenario, cluster).map(({ id, title }) => `${id} ${title}`)
  return cases.join('; ') || scenario.id
}

function totalOf(clusters: ClusterPreview[], { repeat = 1, soak, workers = 1 }: OverviewOptions): string[] {
  const total = (msOf: (cluster: ClusterPreview) => number): string =>
    sayMinutes(repeat * clusters.reduce((sum, one) => sum + msOf(one), 0))
  const needsPerson = clusters.flatMap(toRun).some(one => one.needsPerson)
  return [
    `\nexpected total time: about ${total(({ times, startMs }) => times.expectedMs + startMs)}, ` +
      `of which ${total(({ times }) => times.fixedMs)} are fixed waits.`,
    'The rest depends on how fast the cluster recovers. ' +
      `The timeouts add up to ${total(({ times }) => times.timeoutMs)}.`,
    ...(needsPerson ? ['The time that a person takes to answer is not included.'] : []),
    ...(repeat > 1 ? [`That is for all ${repeat} runs.`] : []),
    ...(soak === undefined ? [] : [`That is for one round; --soak starts rounds for ${sayMinutes(soak * 60_000)}.`]),
    ...(workers === 1 ? [] : ['That is for one worker; several workers share it.']),
  ]
}

function omissionsOf(clusters: Preview[], { leftOut = [] }: OverviewOptions): string[] {
  const skipped = clusters.flatMap(cluster =>
    cluster.scenarios.flatMap(one => (one.skipped ? { name: nameOf(one, cluster), why: one.skipped } : [])),
  )
  return [
    ...(clusters[0]?.testPlan?.cases ?? []).flatMap(({ id, title, chosen, notApplicable }) =>
      chosen ? [] : `not run: case ${id}, ${title} (${notApplicable ?? 'not chosen'})`,
    ),
    ...[...Map.groupBy(skipped, ({ why }) => why)].flatMap(([why, those]) => [
      `skipped: ${why}`,
      ...those.map(({ name }) => `- ${name}`),
    ]),
    ...[...Map.groupBy(leftOut, ({ why }) => why)].flatMap(([why, those]) => [
      `left out: ${count(those.length, 'scenario')}, ${those.length > 1 ? 'each of ' : ''}${why}`,
      ...those.map(({ id }) => `- ${displayId('scenario', id)}`),
    ]),
  ]
}
