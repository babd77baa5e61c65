// `haywire run --plan` as text: every step, command, undo and time, in the order in which a run would take them.
import type { PlannedCase } from '../../harness/history/history.ts'
import type { Target } from '../../harness/target/target.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { sayMinutes } from '../../reports/terminal/progress.ts'
import type { CatalogueEntry } from './catalogue.ts'
import { previewOf, type Preview, type PreviewOptions, type ScenarioPreview } from './preview/preview.ts'
import type { PreviewStep } from './preview/steps.ts'
import { shownOnce, type ShownScripts } from './shown-once.ts'
import { untestedLines } from '../../harness/target/untested.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'
import { sayPlace } from '../../reports/verdict/qualified.ts'

export async function printPlan(
  target: Target,
  entries: CatalogueEntry[],
  say: (line: string) => void,
  options: PreviewOptions = {},
): Promise<void> {
  const preview = await previewOf(target, entries, options)
  const { scenarios, testPlan, times } = preview
  const scripts: ShownScripts = new Map()
  const lines = [
    ...openingOf(preview),
    ...scenarios.flatMap(one =>
      linesOf(one, testPlan?.cases.filter(({ scenario }) => scenario === one.id) ?? [], scripts),
    ),
    '\nRoles are found during the run, so a fault may hit another node than the one shown. LEASE stands for the ' +
      'id of a fault, and names such as DEVICE or PID for what Haywire reads from the node first. `undo` is for ' +
      'doing it by hand.',
    `\nexpected total time: about ${sayMinutes(times.expectedMs)}, of which ${sayMinutes(times.fixedMs)} are fixed ` +
      'waits. The rest depends on how fast the cluster recovers. ' +
      `The timeouts add up to ${sayMinutes(times.timeoutMs)}.`,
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

function openingOf({ target, footprint = [], untested = [], testPlan }: Preview): string[] {
  const { name, description, nodes, workload, commands } = target
  const evaluated = commands.flatMap(({ command }) => command.match(/(?<=\beval ")\$(?!HAYWIRE_)[A-Z_]+(?=")/g) ?? [])
  return [
    ...labelled('test plan:', testPlan?.title),
    ...(testPlan?.cases ?? []).flatMap(({ id, title, chosen, notApplicable }) =>
      chosen ? [] : `not run: case ${id}, ${title} (${notApplicable ?? 'not chosen'})`,
    ),
    `target: ${name}, ${description}`,
    `nodes: ${nodes.join(', ')}`,
    ...footprint,
    ...untestedLines(untested),
    `workload: ${workload}`,
    ...[...Map.groupBy(commands, ({ when }) => when)].flatMap(([when, all]) => [
      `${when}, Haywire runs:`,
      ...all.map(({ key, command }) => `- ${key}: ${command}`),
    ]),
    ...labelled('`haywire target show` prints the scripts in', [...new Set(evaluated)].join(', ')),
  ]
}

function linesOf(scenario: ScenarioPreview, cases: PlannedCase[], scripts: ShownScripts): string[] {
  const { id, title, warning, skipped, needsPerson, steps, limits, checks, notChecked, times } = scenario
  const headings = cases.length === 0 ? [`\n${id}: ${title}`] : (skipped ? cases : cases.slice(0, 1)).flatMap(headingOf)
  const opening = [...headings, ...labelled('warning:', warning)]
  if (skipped) return [...opening, `skipped: ${skipped}`]
  const place = cases.length === 0 ? id : `case ${cases.map(one => one.id).join(' or ')}`
  return [
    ...opening,
    ...(needsPerson
      ? ['needs a person: an unattended run skips it, and the times leave out the wait for answers']
      : []),
    ...steps.flatMap(step => {
      if (step.does === 'stage' && cases.some(one => one.steps.length > 0)) return []
      const continuing = cases.slice(1).filter(one => step.planStep?.number === 1 && one.id === step.planStep.case)
      const planned = cases.find(one => one.id === step.planStep?.case)?.steps[(step.planStep?.number ?? 0) - 1]
      return [
        ...continuing.flatMap(headingOf),
        lineOf(step),
        ...labelled('  warning:', planned?.warning),
        ...detailsOf(step, command => shownOnce(command, place, scripts)),
      ]
    }),
    ...(limits.length > 0
      ? [`limits: ${limits.join(', ')} (a step may wait longer; the checks apply these limits)`]
      : []),
    `checks: ${checks.join(', ') || 'none'}`,
    ...notChecked.map(({ checks, why }) => `not checked: ${checks.join(', ')}, because ${why}`),
    ...Array.from(
      Map.groupBy(scenario.exemptions, sayExemption),
      ([when, those]) => `exempt: ${those.map(({ check }) => check).join(', ')}, ${when}`,
    ),
    ...(scenario.expectedFailures ?? []).map(one => `expected failure: ${sayPlace(one)}, ${one.check}: ${one.reason}`),
    `time: about ${sayMinutes(times.expectedMs)}; timeout ${sayMinutes(times.timeoutMs)}`,
  ]
}

function headingOf({ id, title, expected, covers }: PlannedCase): string[] {
  return [`\ncase ${id}: ${title}`, ...labelled('expected:', expected), ...labelled('covers:', covers.join(', '))]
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

const untilFailover = ' after any failover (less if repeated), and until clients are served'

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
