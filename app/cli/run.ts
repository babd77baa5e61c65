// `haywire run`: runs scenarios against a cluster, and writes a verdict and a folder of evidence.
import { Command, Option } from 'commander'
import { systemOf } from '../../harness/systems/index.ts'
import { openScreen } from '../../reports/terminal/screen.ts'
import { namedSingly, requireKnownLimits, systemsCalled, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { askedOfTwin, dismantles } from '../catalogue/capabilities.ts'
import { chooseFor, leftOut, type ScenarioSelection } from '../catalogue/choose.ts'
import { byConsent } from '../catalogue/consent.ts'
import { checkDefects, checkNames, readDefect, type Defect } from '../catalogue/defect.ts'
import { requireOutageLimits } from '../catalogue/outage-limits.ts'
import { requireSound } from '../catalogue/own-scenario.ts'
import { printPlans } from '../catalogue/plan.ts'
import { testPlanOf } from '../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes, gravest } from '../exit.ts'
import { holdLab } from '../run/hold-lab.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { workers, workersFor } from '../run/worker-count.ts'
import { earlierTimes, shard, shareOf } from '../run/shard.ts'
import type { Part } from '../run/run-parts.ts'
import { withoutOutageConsent } from '../targets/blast-radius.ts'
import { variantFor, partsFor } from '../targets/variant.ts'
import { requireServices } from '../targets/compose/require-services.ts'
import { openTarget, type OpenTarget } from '../targets/open-target.ts'
import { findTwin, startable, systemMeant, twinOf, twins } from '../targets/twins.ts'
import { withDashboardOptions } from './dashboard-server.ts'
import { buildName, collect, minutes, resolveChecks, positiveInteger, nonNegativeInteger } from './options.ts'
import { isAttended } from './run/attendance.ts'
import { wantsDashboard, type Options } from './run/options.ts'
import { runRepeatedly } from './run/repeatedly.ts'
import { namesToRun, say } from './run/asked.ts'
import { ResumablePlan } from './run/resume.ts'
import { casesAskedFor, type PlanArguments } from './run/test-plan.ts'
import { buildHelp, rerunHelp, strictHelp, yesHelp } from './help.ts'
import { displayId, storedId } from '../../harness/history/stored-ids.ts'
import { jsonText } from '../../reports/plain-ids.ts'
import { previewOf } from '../catalogue/preview/preview.ts'
import { footprintOf } from '../catalogue/preview/footprint.ts'
import { surveyed } from '../targets/kubernetes/survey.ts'
import type { ExpectedFailure } from '../../harness/history/history.ts'
import { readExpectedFailures } from '../catalogue/expected-failures.ts'
import { endText } from '../../reports/terminal/end-text.ts'
import { Budget } from '../run/budget.ts'
import { glossary } from '../run/glossary.ts'
import { ResumableSuite } from './run/suite.ts'

export function runCommand(): Command {
  const command = new Command('run')
    .description(
      'Run scenarios against a real cluster, or against a twin (a test cluster that Haywire starts in ' +
        'containers).',
    )
    .argument(
      '[scenario...]',
      'scenario id (SYSTEM/NAME, see `haywire list`) or file, or a test plan (.yaml); ' +
        'SYSTEM runs all scenarios of that system (default)',
    )
    .option(
      '--target <target>',
      `cluster to test: a target file, a cluster folder, or one of ${startable.join(', ')} (default: ` +
        `the twin of the scenarios' system)`,
    )
    .option(
      '--variant <name>',
      'variant of the twin: addresses, version, number of nodes (default: the first that suits the scenarios)',
    )
    .option('--case <id...>', 'run only these cases of the test plan; with --resume, repeat these cases or scenarios')
    .addOption(
      new Option(
        '--resume [run]',
        'continue this run (default: the latest of this suite or plan) with the scenarios or cases that have no result',
      ).conflicts(['repeat', 'soak']),
    )
    .addOption(
      new Option('--budget <time>', 'end within this time, such as 45min, and leave what does not fit for --resume')
        .argParser(minutes)
        .conflicts(['repeat', 'soak']),
    )
    .option('--defect <dir>', 'plant this defect in the twin first (repeatable)', collect, [])
    .option('--without <check>', 'disable this check (repeatable)', collect, [])
    .option(
      '--expected-failures <file>',
      'YAML list of known failures (scenario, check, reason) that do not fail the run',
    )
    .option('--out <dir>', 'output folder, new or empty (default: runs/<UTC>-<name>)')
    .option('--repeat <n>', 'run n times and print a summary', positiveInteger, 1)
    .addOption(
      new Option('--soak <time>', 'repeat the scenarios on one cluster for this long, such as 8h, and show trends')
        .argParser(minutes)
        .conflicts('repeat'),
    )
    .option('--rerun <n>', rerunHelp, nonNegativeInteger, 0)
    .option('--strict', strictHelp)
    .option('--pause', 'wait for Enter before each fault and after each result, for live demos')
    .option('--keep', 'leave the twin running; skips scenarios that destroy it, unless you name them')
    .option('--hand-back', 'at the end, fail back to the original primary; skips scenarios that destroy the cluster')
    .option('--destroy', 'on a real cluster, also run scenarios that cannot be undone')
    .option('--short', 'run only the smoke tests')
    .option(
      '--shard <part>',
      'run only this share of the scenarios, such as 2/5; combine the results with `haywire merge`',
      shard,
    )
    .option('--earlier <dir>', 'with --shard: folder of earlier runs, whose durations are used to balance the shards')
    .option(
      '--workers <n>',
      'number of twins to run in parallel, or "auto" for as many as CPU and memory allow',
      workers,
      1,
    )
    .option('--plan', 'dry run: print every step, command, undo and time without changing anything')
    .option('--yes <name>', yesHelp)
    .option('--seed <n>', 'number used in the names of test data (default: random)', positiveInteger)
    .option('--build <name>', buildHelp, buildName)
    .option('--json', 'print run.json, or the plan, on stdout and progress on stderr')
    .option('--dashboard', 'serve a live dashboard of the run')
  return withDashboardOptions(command).action(run)
}

async function run(typed: string[], asked: Options): Promise<void> {
  const resolved = await resolveArguments(namesToRun(typed, asked), asked)
  const { options, usual, names, defects, withheld, without, expectedFailures } = resolved
  const plan = ResumablePlan.of(resolved)
  const all = plan?.choose() ?? resolved.all
  if (plan && all.length === 0) {
    if (options.plan) return
    if (options.json) process.stdout.write('[]\n')
    process.exitCode = plan.conclude()
    return
  }
  const { shard: part, earlier } = options
  if (earlier !== undefined && !part)
    throw new ExitError(exitCodes.usage, '--earlier needs --shard: it balances the shards by earlier durations')
  const share =
    part && !options.case ? shareOf(all, part, earlier === undefined ? new Map() : earlierTimes(earlier)) : all
  const suite = plan ? undefined : await ResumableSuite.of(resolved, share)
  const scenarios = suite?.choose() ?? share
  if (suite && scenarios.length === 0) return printStanding(suite, options)
  const parts = partsOf(scenarios, usual, options, names.length > 0)
  const { target } = parts[0]
  if (defects.length > 0 && options.handBack)
    throw new ExitError(
      exitCodes.usage,
      '--hand-back cannot be used with --defect: a twin with a planted defect is thrown away',
    )
  checkDefects(defects, target.described)
  await checkNames(
    defects,
    scenarios.map(({ id }) => id),
  )
  const unchosen =
    namedSingly(names).length === 0 ? await leftOut([...all, ...withheld], target.system, options, names) : []
  const others = [...unchosen, ...withheld]
  if (!options.plan || options.json) printLeftOut(others)
  if (!startable.includes(options.target)) printWarnings(target, scenarios)
  if (!options.plan) requireYes(target, options)
  // This calls the user's code for a dry run, so it comes after the confirmation.
  for (const part of parts) await requireSound(part.target.described, part.scenarios)
  for (const part of parts) requireOutageLimits(part.target.described, part.scenarios)
  const budget = await budgetFor(parts, options, (plan ?? suite)?.tookMs)
  if (options.plan && options.json) {
    const previews = parts.map(async part =>
      previewOf(await surveyed(part.target.described), part.scenarios, { ...options, without, expectedFailures }),
    )
    process.stdout.write(`${JSON.stringify({ clusters: await Promise.all(previews) }, undefined, 2)}\n`)
    return
  }
  if (options.plan) {
    const print = (line: string): void => void process.stdout.write(`${line}\n`)
    const clusters = parts.map(async part => ({ ...part, target: await surveyed(part.target.described) }))
    const elsewhere = all.flatMap(one =>
      scenarios.includes(one)
        ? []
        : { id: one.id, why: share.includes(one) ? 'which ran earlier' : 'which another shard runs' },
    )
    await printPlans(await Promise.all(clusters), print, {
      ...options,
      without,
      expectedFailures,
      leftOut: [...others, ...elsewhere],
    })
    return
  }
  const attended = await isAttended(parts, options)
  const screen = openScreen(process.stderr)
  const interrupts = listenForInterrupts(screen.sayInterrupted)
  await using _held = await holdLab(target.real, {
    doing: parts.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)).join(', '),
    say: screen.say,
    signal: interrupts.interrupted,
  })
  const { runs, cutShort, trouble } = await runRepeatedly({
    parts: budget?.ordered(parts) ?? parts,
    suite,
    budget,
    leftOut: others,
    names,
    defects,
    without,
    expectedFailures,
    workers: workersOf(scenarios, target, options, attended),
    attended,
    plan,
    options,
    screen,
    interrupts,
  })
  const printed = runs.length === 1 && options.soak === undefined ? runs[0] : runs
  if (options.json) process.stdout.write(`${jsonText(printed)}\n`)
  process.exitCode = gravest([
    ...runs.map(({ exitCode }) => exitCode),
    ...(cutShort ? [exitCodes.interrupted] : []),
    trouble,
  ])
}

export function printLeftOut(others: { id: string; why: string }[]): void {
  for (const [why, left] of Map.groupBy(others, ({ why }) => why)) {
    const ids = left.map(({ id }) => displayId('scenario', id))
    process.stderr.write(`left out: ${ids.length > 5 ? `${ids.length} scenarios` : ids.join(', ')}, ${why}\n`)
  }
}

/** For a resumed suite that has nothing to run. */
async function printStanding(suite: ResumableSuite, { plan, json }: Options): Promise<void> {
  if (plan) return void (json && process.stdout.write(`${jsonText({ clusters: [] })}\n`))
  const { runDir, result } = await suite.asItStands()
  say(endText(runDir, result, glossary()))
  if (json) process.stdout.write(`${jsonText(result)}\n`)
  process.exitCode = result.exitCode
}

/** Says how much should fit. Throws ExitError 2 if nothing does. */
async function budgetFor(
  parts: [Part, ...Part[]],
  { budget: minutes, workers }: Options,
  tookMs = new Map<string, number>(),
): Promise<Budget | undefined> {
  if (minutes === undefined) return undefined
  const budget = await Budget.of(parts, { minutes, tookMs })
  say(`${budget.forecast(budget.ordered(parts))}${workers === 1 ? '' : ' on each worker'}`)
  return budget
}

function printWarnings({ described: target }: OpenTarget, scenarios: CatalogueEntry[]): void {
  const needs = scenarios.flatMap(scenario => scenario.needs)
  for (const warning of systemOf(target).warnings?.(target, needs) ?? []) process.stderr.write(`warning: ${warning}\n`)
}

export type Choosing = Pick<Options, 'defect' | 'without' | 'expectedFailures'> & PlanArguments & ScenarioSelection

/** Resolves the arguments to a cluster and scenarios. Throws ExitError 2 if they are invalid. */
export async function resolveArguments<T extends Choosing>(
  typed: string[],
  asked: T,
): Promise<{
  options: T & { target: string }
  usual: OpenTarget
  /** empty if all scenarios of the system are selected */
  names: string[]
  defects: Defect[]
  all: CatalogueEntry[]
  /** selected too, but left out for lack of consent */
  withheld: { id: string; why: string }[]
  /** the stored ids of the checks that `--without` names */
  without: string[]
  expectedFailures: ExpectedFailure[] | undefined
}> {
  const defects = asked.defect.map(readDefect)
  const cases = await casesAskedFor(typed, asked)
  const options = { ...asked, target: asked.target ?? (await ownTwin(typed, defects)) }
  const usual = cases?.usual ?? openTarget(options.target, options.variant)
  if (defects.length > 0 && usual.real)
    throw new ExitError(
      exitCodes.usage,
      `--defect works only with twins, and ${options.target} is a target file. ` +
        'Haywire never plants a defect in a real cluster.',
    )
  // The system's own name stands for all of its scenarios.
  const names = typed.length === 1 && storedId('system', typed[0] ?? '') === usual.system ? [] : typed
  await requireServices(usual.described)
  await requireKnownLimits(Object.keys(usual.described.bounds), usual.system)
  const chosen = await chooseFor(
    names,
    { system: usual.system, real: usual.real },
    { ...options, planned: cases?.scenarios },
  )
  const { allowed: all, withheld } = await byConsent(chosen, names, cases ? undefined : usual.real)
  const hasConsent = (cases ? (options.case ?? []) : namedSingly(names)).length > 0 || all.some(dismantles)
  const without = resolveChecks(
    options.without,
    usual.system,
    all.flatMap(({ customChecks = [] }) => customChecks),
  )
  const { expectedFailures: file } = options
  const expectedFailures = file === undefined ? undefined : await readExpectedFailures(file, usual.described, chosen)
  return {
    options,
    usual: hasConsent ? usual : withoutOutageConsent(usual),
    names,
    defects,
    all,
    withheld,
    without,
    expectedFailures,
  }
}

/** Throws ExitError 2 unless the user confirmed a real cluster with --yes. */
export function requireYes({ real }: OpenTarget, { yes }: Pick<Options, 'yes'>): void {
  if (real && yes !== real.name)
    throw new ExitError(
      exitCodes.usage,
      `${real.name} is a real cluster. ` +
        `Haywire will ${real.kubernetes ? 'delete its pods' : 'power off its nodes'}, ` +
        'partition its network and stop its services. ' +
        `Confirm with --yes ${real.name}, or preview the run with --plan.` +
        ['', ...footprintOf(real)].join('\n'),
    )
}

/** Throws ExitError 2 for options that do not work with parallel twins. */
function workersOf(
  scenarios: CatalogueEntry[],
  { name, real }: OpenTarget,
  options: Options,
  attended: boolean,
): number {
  const { keep, handBack, pause, soak } = options
  const { workers, told } = workersFor({
    workers: options.workers,
    scenarios: scenarios.length,
    target: name,
    twin: real ? undefined : findTwin(name),
    forOne: [
      ...(keep ? ['--keep'] : []),
      ...(handBack ? ['--hand-back'] : []),
      ...(soak ? ['--soak'] : []),
      ...(attended ? [pause ? '--pause' : 'a manual step'] : []),
      ...(wantsDashboard(options) ? ['--dashboard'] : []),
    ],
  })
  if (told !== undefined) process.stderr.write(`${told}\n`)
  return workers
}

/** The default target: the twin of the named system or scenarios, otherwise that of the defects. */
async function ownTwin(names: string[], defects: Defect[]): Promise<string> {
  const [first = ''] = names
  if (names.length === 1 && `${first}-twin` in twins) return `${first}-twin`
  const broken = defects.map(({ system }) => system)
  const asked = names.length > 0 ? await systemsCalled(names, broken) : broken
  return twinOf(systemMeant(asked, '--target')).name
}

/**
 * Groups the scenarios by the twin that they need, with a new twin after a destructive scenario. With --keep,
 * --hand-back or --soak, all scenarios run on one twin.
 */
function partsOf(
  scenarios: CatalogueEntry[],
  usual: OpenTarget,
  { target, variant, keep, handBack, soak }: Options & { target: string },
  askedByName: boolean,
): [Part, ...Part[]] {
  const twin = findTwin(target)
  if (!twin || variant !== undefined || testPlanOf(scenarios)) return [partOn(usual, scenarios)]
  if (keep || handBack || soak)
    return [partOn(askedByName ? openTarget(target, variantFor(twin, scenarios)) : usual, scenarios)]
  const [first, ...others] = partsFor(twin, scenarios).map(part =>
    partOn(openTarget(target, part.demonstration), part.scenarios),
  )
  return first ? [first, ...others] : [partOn(usual, scenarios)]
}

function partOn(target: OpenTarget, scenarios: CatalogueEntry[]): Part {
  return { target, scenarios, wanted: askedOfTwin(scenarios) }
}
