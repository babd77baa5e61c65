// `haywire list`: lists scenarios, faults, checks and tolerances, or with `--coverage` the requirements that a run
// proved.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { Command, Option } from 'commander'
import { checkTitle } from '../../harness/check.ts'
import type { FaultKind } from '../../harness/fault.ts'
import { retiredTolerances } from '../../harness/history/retired-tolerances.ts'
import { knownChecks, mergedByName, tolerancesOf, type KnownCheck } from '../../harness/systems/checks.ts'
import { faultKinds, systems } from '../../harness/systems/index.ts'
import type { System } from '../../harness/systems/contract/system.ts'
import { isRunFolder, readConcluded } from '../../reports/index.ts'
import type { History, StepEvent } from '../../harness/history/history.ts'
import { HistoryFile } from '../../harness/history/reader.ts'
import { catalogue, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { acceptanceRows, coverageOf, type CoverageRow } from '../catalogue/coverage.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { displayId, displayIds, storedId } from '../../harness/history/stored-ids.ts'
import { jsonText, withPlainIds } from '../../reports/plain-ids.ts'

export function listCommand(): Command {
  const names = displayIds('system', Object.keys(systems)).join(', ')
  return new Command('list')
    .option('--json', 'print the list as JSON')
    .option('--coverage', 'list each acceptance requirement with its result and evidence in a run')
    .option('--system <name>', `${names} (default: all)`)
    .addOption(new Option('--run <dir>', 'run folder for --coverage').default(join(runsDir(), 'latest'), 'runs/latest'))
    .action(async ({ json = false, coverage, run, system: typed }: Asked) => {
      const system = typed && storedId('system', typed)
      if (system !== undefined && !Object.hasOwn(systems, system))
        throw new ExitError(exitCodes.usage, `unknown system ${JSON.stringify(system)}; available systems: ${names}`)
      const scenarios = (await catalogue()).filter(scenario => system === undefined || scenario.system === system)
      if (coverage) showCoverage(scenarios, run, json)
      else showCatalogue(scenarios, system === undefined ? undefined : systems[system], json)
    })
}

interface Asked {
  json?: boolean
  coverage?: boolean
  run: string
  system?: string
}

/** The system's own statements and limits, in the same shape as the list for all systems. */
function checksOf({ name: system, checks }: System): KnownCheck[] {
  return checks.map(check => {
    const { name, statement, bounds } = check
    return { name, title: checkTitle(check), statement, bounds, systems: { [system]: statement } }
  })
}

/** The generic faults, plus this product's own. */
function faultsOf({ faults }: System): FaultKind[] {
  const ofProducts = Object.values(systems).flatMap(system => system.faults)
  return Object.values(faultKinds).filter(kind => faults.includes(kind) || !ofProducts.includes(kind))
}

function showCatalogue(entries: CatalogueEntry[], only: System | undefined, json: boolean): void {
  const scenarios = entries.map(({ id, title, system, file, covers, promises, onlyWith, destroys, smoke, long }) => ({
    id,
    title,
    system,
    file,
    covers,
    promises,
    ...(onlyWith ? { onlyWith } : {}),
    ...(destroys ? { destroys } : {}),
    ...(smoke ? { smoke } : {}),
    ...(long ? { long } : {}),
  }))
  const checks = only ? checksOf(only) : knownChecks
  const faults = (only ? faultsOf(only) : Object.values(faultKinds)).map(({ name, what, details, needs }) => ({
    name,
    what,
    ...(details ? { details } : {}),
    needs,
  }))
  const tolerances = tolerancesOf((only ? [only] : Object.values(systems)).flatMap(system => system.checks))
  const retired = retiredTolerances.filter(one => checks.some(({ name }) => one.checks.includes(name)))
  if (json) {
    print(
      jsonText({
        scenarios,
        faults: faults.map(fault => ({ ...fault, displayId: displayId('fault', fault.name) })),
        checks: checks.map(check => ({ ...check, displayId: displayId('check', check.name) })),
        tolerances: [...tolerances, ...retired.map(one => ({ ...one, checks: [], retired: true }))],
      }),
    )
    return
  }
  print('Scenarios')
  // A generic scenario has one entry per system, so remove the duplicates.
  const byId = new Map(scenarios.map(each => [displayId('scenario', each.id), each]))
  for (const [id, { title, onlyWith, destroys, smoke }] of [...byId].toSorted(([a], [b]) => a.localeCompare(b, 'en'))) {
    const notes = [
      onlyWith && `with ${onlyWith}`,
      destroys && 'destructive: needs --destroy on a real cluster',
      smoke && 'included in --short',
    ]
    print(`  ${id}${notes.map(note => (note ? ` (${note})` : '')).join('')}\n      ${title}`)
  }
  print('\nFaults')
  for (const { name, what } of faults) print(`  ${displayId('fault', name)}\n      ${what}`)
  print('\nChecks')
  const shown = mergedByName(checks.map(check => ({ ...check, name: displayId('check', check.name) })))
  for (const { name, title, bounds: limits, systems } of shown) {
    print(`  ${name}: ${title}${limits.length > 0 ? ` (limits: ${limits.map(limitName).join(', ')})` : ''}`)
    const bySystem = Object.groupBy(Object.entries(systems), ([, statement]) => statement)
    for (const [statement, those = []] of Object.entries(bySystem))
      print(`      ${those.map(([system]) => displayId('system', system)).join(', ')}: ${statement}`)
  }
  print('\nTolerances: what checks do not count against a cluster')
  for (const { name, allows, reason, checks: by } of tolerances)
    print(
      `  ${displayId('tolerance', name)} (${displayIds('check', by).join(', ') || 'any check with a time limit'})\n` +
        `      Allows: ${allows}.\n      Why: ${reason}`,
    )
  print('\nRetired tolerances: only runs of earlier releases name them')
  for (const { name } of retired) print(`  ${displayId('tolerance', name)}`)
}

function showCoverage(scenarios: CatalogueEntry[], run: string, json: boolean): void {
  const names = [...new Set(scenarios.map(scenario => scenario.system))]
  const history = historyOf(run)
  const rows = names.flatMap(system =>
    coverageOf(
      acceptanceRows(system),
      scenarios.filter(scenario => scenario.system === system),
      history,
    ),
  )
  if (json) print(jsonText({ run: history ? run : null, rows }))
  else rows.forEach(row => print(withPlainIds(describe(row))))
}

function describe({ id, state, statement, why, evidence }: CoverageRow): string {
  const proofs = evidence.map(({ scenario, step, check }) => `\n           by ${scenario}: ${step} (${check})`).join('')
  return `${id.padEnd(8)} ${state}${why ? ` (${why})` : ''}: ${statement}${proofs}`
}

/** For a run with reruns, takes each scenario's steps from the attempt that counts. */
function historyOf(run: string): History | undefined {
  if (existsSync(join(run, 'history.jsonl'))) {
    const takes = isRunFolder(run) ? readConcluded(run).takes : undefined
    return takes
      ? Object.entries(takes).flatMap(([scenario, folder]) => stepsOf(scenario, run, folder))
      : new HistoryFile(join(run, 'history.jsonl')).outline
  }
  if (run === join(runsDir(), 'latest')) return undefined
  throw new ExitError(exitCodes.usage, `${run} is not a run folder: it has no history.jsonl`)
}

function stepsOf(scenario: string, run: string, folder: string): StepEvent[] {
  const steps = new HistoryFile(join(run, folder, 'history.jsonl')).outline.filter(
    (event): event is StepEvent => event.type === 'step' && event.step.startsWith(`${scenario}#`),
  )
  return steps.map(step => ({
    ...step,
    evidence: (step.evidence ?? []).map(evidence => ({ ...evidence, path: join(folder, evidence.path) })),
  }))
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}
