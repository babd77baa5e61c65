// `haywire run --plan` as text: an overview, then every step, command, undo and time, in the order of the run.
import type { PlannedCase } from '../../harness/history/history.ts'
import type { Target } from '../../harness/target/target.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { sayMinutes } from '../../reports/terminal/progress.ts'
import type { CatalogueEntry } from './catalogue.ts'
import { previewOf, type Preview, type PreviewOptions, type ScenarioPreview } from './preview/preview.ts'
import type { PreviewStep } from './preview/steps.ts'
import { casesOf, overviewOf, toRun, type ClusterPreview, type OverviewOptions } from './preview/overview.ts'
import { Printed } from './preview/printed.ts'
import { startMsOf } from './usual-times.ts'
import { untestedLines } from '../../harness/target/untested.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'
import { sayPlace } from '../../reports/verdict/qualified.ts'

/** A suite may need several twins, one after another. */
export async function printPlans(
  parts: { target: Target; scenarios: CatalogueEntry[] }[],
  say: (line: string) => void,
  options: PreviewOptions & OverviewOptions,
): Promise<void> {
  const clusters: ClusterPreview[] = []
  for (const { target, scenarios } of parts)
    clusters.push({ ...(await previewOf(target, scenarios, options)), startMs: startMsOf(target) })
  const printed = new Printed({ isSuite: clusters.flatMap(toRun).length > 1 })
  const lines = [
    ...overviewOf(clusters, options),
    ...clusters.flatMap(cluster => [
      '',
      ...openingOf(cluster, printed),
      ...toRun(cluster).flatMap(one => linesOf(one, casesOf(one, cluster), printed)),
    ]),
    '\nRoles are found during the run, so a fault may hit another node than the one shown. LEASE stands for the ' +
      'id of a fault, and names such as DEVICE or PID for what Haywire reads from the node first. `undo` is for ' +
      'doing it by hand.',
    '\nThis is only a plan. Nothing was changed.',
  ]
  // No further line of a user's text may look like a line of the plan.
  for (const line of lines) say(line.replaceAll(/(?<!^)\n/g, `\n${indent}    | `))
}

/** In the largest unit that keeps it exact: `70000ms` is `70s`, and `600s` is `10min`. */
export function readable(duration: Duration): Duration {
  const ms = milliseconds(duration)
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000}min`
  return ms < 1000 ? `${ms}ms` : `${ms / 1000}s`
}

const indent = ' '.repeat(10)

function openingOf({ target, footprint = [], untested = [] }: Preview, printed: Printed): string[] {
  const { name, description, nodes, workload, commands } = target
  const evaluated = commands.flatMap(({ command }) => command.match(/(?<=\beval ")\$(?!HAYWIRE_)[A-Z_]+(?=")/g) ?? [])
  const setup = [
    ...footprint,
    ...untestedLines(untested),
    `workload: ${workload}`,
    ...[...Map.groupBy(commands, ({ when }) => when)].flatMap(([when, all]) => [
      `${when}, Haywire runs:`,
      ...all.map(({ key, command }) => `- ${key}: ${command}`),
    ]),
    ...labelled('`haywire target show` prints the scripts in', [...new Set(evaluated)].join(', ')),
  ]
  return [`target: ${name}, ${description}`, `nodes: ${nodes.join(', ')}`, ...(printed.before(setup) ? [] : setup)]
}

function linesOf(scenario: ScenarioPreview, cases: PlannedCase[], printed: Printed): string[] {
  const { id, title, warning, needsPerson, steps, times } = scenario
  printed.place = cases.length === 0 ? id : `case ${cases.map(one => one.id).join(' or ')}`
  return [
    ...(cases[0] ? headingOf(cases[0]) : [`\n${id}: ${title}`]),
    ...labelled('warning:', warning),
    ...(needsPerson
      ? ['needs a person: an unattended run skips it, and the times leave out the wait for answers']
      : []),
    ...withoutRepeats(steps, printed).flatMap(({ step, more }) => {
      if (more > 0) return `  expect  ${step.title}, and ${more} more (all as above)`
      if (step.does === 'stage' && cases.some(one => one.steps.length > 0)) return []
      const continuing = cases.slice(1).filter(one => step.planStep?.number === 1 && one.id === step.planStep.case)
      const details = detailsOf(step, command => printed.script(command))
      const before = details.length > 0 && (step.does === 'fault' || step.does === 'heal') && printed.before(step)
      if (before) return `${lineOf(step)} (${before})`
      return [...continuing.flatMap(headingOf), lineOf(step), ...details]
    }),
    ...scopeOf(scenario, printed),
    ...(scenario.expectedFailures ?? []).map(one => `expected failure: ${sayPlace(one)}, ${one.check}: ${one.reason}`),
    `time: about ${sayMinutes(times.expectedMs)}; timeout ${sayMinutes(times.timeoutMs)}`,
  ]
}

/** Consecutive assertions that only poll, and that were printed before, are counted after the first of them. */
function withoutRepeats(steps: PreviewStep[], printed: Printed): { step: PreviewStep; more: number }[] {
  const kept: { step: PreviewStep; more: number; isRepeat: boolean }[] = []
  for (const step of steps) {
    const isRepeat = step.withinMs !== undefined && !step.commands && printed.before(step) !== undefined
    const last = kept.at(-1)
    if (isRepeat && last?.isRepeat) last.more += 1
    else kept.push({ step, more: 0, isRepeat })
  }
  return kept
}

function scopeOf({ limits, checks, notChecked, exemptions }: ScenarioPreview, printed: Printed): string[] {
  const before = printed.before({ limits, checks, notChecked, exemptions })
  if (before) return [`checks: ${before}, with the same limits and omissions`]
  const { fresh = [], explained = [] } = Object.groupBy(notChecked, one =>
    printed.before(one) ? 'explained' : 'fresh',
  )
  return [
    ...(limits.length > 0
      ? [`limits: ${limits.join(', ')} (a step may wait longer; the checks apply these limits)`]
      : []),
    `checks: ${printed.before({ checks }) ?? (checks.join(', ') || 'none')}`,
    ...fresh.map(one => `not checked: ${one.checks.join(', ')}, because ${one.why}`),
    ...labelled('not checked, as above:', explained.flatMap(one => one.checks).join(', ')),
    ...Array.from(
      Map.groupBy(exemptions, sayExemption),
      ([when, those]) => `exempt: ${those.map(({ check }) => check).join(', ')}, ${when}`,
    ),
  ]
}

function headingOf({ id, title, preconditions, expected, covers }: PlannedCase): string[] {
  return [
    `\ncase ${id}: ${title}`,
    ...labelled('preconditions:', preconditions),
    ...labelled('expected:', expected),
    ...labelled('covers:', covers.join(', ')),
  ]
}

function lineOf({
  does,
  title,
  node,
  planStep,
  expected,
  requirements = [],
  withinMs,
  forMs,
  until,
}: PreviewStep): string {
  switch (does) {
    case 'stage':
      return `stage: ${title}`
    case 'step':
      return planStep ? `step ${planStep.number}: ${title}` : `  do      ${title}`
    case 'measure':
      return `  measure ${title} of ${node}`
    case 'expect': {
      const limit = timed(' within', withinMs) || timed(' for', forMs)
      return `  expect  ${title}${limit}${requirements.length > 0 ? ` [${requirements.join(', ')}]` : ''}: ${expected}`
    }
    case 'fault':
    case 'heal':
      return `  ${does.padEnd(8)}on ${node}: ${title}`
    case 'hold':
      return `  hold    ${timed('for', forMs)}${until ? untilFailover : ''}`
    case 'watch':
      return `  do      ${title}${timed(', until it has been healthy for', forMs)}`
  }
}

const untilFailover = ' after any failover, and until clients are served'

function detailsOf(step: PreviewStep, once: (command: string) => string): string[] {
  const { does, expected, byPerson, commands = [], proof = [], undo, forMs, timeoutMs, deadlineMs } = step
  const times = [
    does === 'step' && timed('lasts', forMs),
    does === 'hold' && "at least that long; a wait for the cluster can extend it, up to the fault's deadline",
    timed('each command may take', timeoutMs),
    deadlineMs !== undefined && `its deadline is ${inMinutes(deadlineMs)}`,
  ]
  return [
    ...labelled('expected:', does === 'step' && expected),
    ...labelled('by:  ', byPerson && 'a person', ...commands.map(once)),
    ...labelled('proof:', ...proof.map(once)),
    ...labelled('undo:', undo),
    ...labelled('time:', times.filter(Boolean).join('; ')),
  ].map(line => indent + line)
}

function labelled(label: string, ...texts: (string | false | undefined)[]): string[] {
  return texts.flatMap(text => (text ? `${label} ${text}` : []))
}

function timed(words: string, ms: number | undefined): string {
  return ms === undefined ? '' : `${words} ${readable(`${ms}ms`)}`
}

/** `12min 50s` */
function inMinutes(ms: number): string {
  const seconds = Math.ceil(ms / 1000)
  return [seconds >= 60 && `${Math.floor(seconds / 60)}min`, seconds % 60 > 0 && `${seconds % 60}s`]
    .filter(Boolean)
    .join(' ')
}
