// Which scenarios exist: every file of scenarios/<system>/ whose default export is a scenario.
import { existsSync, globSync } from 'node:fs'
import { basename, isAbsolute, join, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { codeEnding } from '../../harness/host/code-ending.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { systems } from '../../harness/systems/index.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { projectRoot } from '../project.ts'
import './import-hook.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { idOf, isForAny, perSystem, type Exported } from './per-system.ts'
import { argumentsFor, testPlanOf, type PlannedCases } from './test-plan/in-run.ts'
import { displayId, displayIds, storedId } from '../../harness/history/stored-ids.ts'

export interface CatalogueEntry extends Scenario {
  /** relative to the project's root; absolute for a user's scenario */
  file: string
  /** set if it runs cases of a test plan */
  testPlan?: PlannedCases
}

/** The name by which `loadNamed` finds it from any folder. */
export function loadableName({ id, file }: CatalogueEntry): string {
  return isAbsolute(file) ? file : id
}

/** The arguments of `haywire run` that choose these scenarios, from any folder. */
export function argumentsOf(scenarios: CatalogueEntry[]): string[] {
  const planned = testPlanOf(scenarios)
  return planned ? argumentsFor(planned) : scenarios.map(loadableName)
}

/** Loads only these scenarios, in this order. Loading all of them would take a quarter of a second. */
export async function loadNamed(names: string[], system: string): Promise<CatalogueEntry[]> {
  const loaded = names.map(async name => {
    if (!isAbsolute(name)) return loadScenario(fileOf(displayId('scenario', name)))
    const { ownScenario } = await import('./own-scenario.ts')
    return (await ownScenario(name)) ?? []
  })
  return (await Promise.all(loaded)).flat().filter(scenario => scenario.system === system)
}

/** In the order of the stored ids, so that renaming a file does not change the order of a run. */
export async function catalogue(): Promise<CatalogueEntry[]> {
  const files = globSync(`scenarios/*/*${codeEnding}`, { cwd: projectRoot })
  await importTogether(files)
  const entries = (await Promise.all(files.map(loadScenario))).flat()
  return entries.toSorted((a, b) => Number(fileOf(a.id) > fileOf(b.id)) - Number(fileOf(a.id) < fileOf(b.id)))
}

/** For each `import()` of a new file, Node walks all the modules below it. For all scenarios that takes 300 MB. */
async function importTogether(files: string[]): Promise<void> {
  const imports = files.map(file => `import ${JSON.stringify(urlOf(file))}`).join('\n')
  await import(`data:text/javascript,${encodeURIComponent(imports)}`)
}

function urlOf(file: string): string {
  return pathToFileURL(join(projectRoot, file)).href
}

function fileOf(id: string): string {
  return `scenarios/${id}${codeEnding}`
}

async function loadScenario(file: string): Promise<CatalogueEntry[]> {
  const { default: scenario } = (await import(urlOf(file))) as { default?: Exported }
  const id = file.slice('scenarios/'.length, -codeEnding.length)
  const name = basename(id)
  const found = scenario && idOf(scenario, name)
  if (!scenario || found !== id)
    throw new Error(`${file}: its default export must be the scenario ${id}, but is ${found ?? 'absent'}`)
  return perSystem(scenario, name).map(each => ({ ...each, id: storedId('scenario', id), file }))
}

/**
 * The scenarios named by id or file. The default is all scenarios of the target's system, except those that need an
 * option. Generic scenarios are left out if the system has its own, which are more thorough.
 */
export async function chooseScenarios(asked: string[], system: string): Promise<CatalogueEntry[]> {
  const all = await catalogue()
  const there = all.filter(scenario => scenario.system === system && scenario.onlyWith === undefined)
  const closer = there.filter(scenario => !isForAny(scenario))
  const ofSystem = closer.length > 0 ? closer : there
  if (asked.length === 0) {
    if (ofSystem.length === 0)
      throw new ExitError(
        exitCodes.usage,
        `there are no scenarios for ${displayId('system', system)}; ` +
          `systems with scenarios: ${displayIds('system', systemsOf(all)).join(', ')}`,
      )
    return destroyingLast(ofSystem)
  }
  const chosen = (await Promise.all(asked.map(name => called(name, all)))).flatMap(found => {
    const own = found.filter(scenario => scenario.system === system)
    const [foreign] = found
    if (own.length === 0 && foreign)
      throw new ExitError(
        exitCodes.usage,
        `${displayId('scenario', foreign.id)} is a scenario for ${displayId('system', foreign.system)}, ` +
          `but the target's system is ${displayId('system', system)}`,
      )
    return own
  })
  return destroyingLast([...new Map(chosen.map(scenario => [scenario.file, scenario])).values()])
}

/** The names of single scenarios. Like an empty list, `any` means whatever can run. */
export function namedSingly(names: string[]): string[] {
  return names.filter(name => name !== 'any')
}

/**
 * The system that has all of these scenarios (a short name may exist in several): a preferred one, or else the first.
 * If none has all, the systems that have any.
 */
export async function systemsCalled(asked: string[], preferred: string[] = []): Promise<string[]> {
  const all = await catalogue()
  const having = (await Promise.all(asked.map(name => called(name, all)))).map(systemsOf)
  const common = [...preferred, ...Object.keys(systems)].find(system => having.every(each => each.includes(system)))
  return common === undefined ? [...new Set(having.flat())] : [common]
}

/**
 * Finds scenarios by id, by the last part of the id, or by file, which may be a user's. `any` selects all generic
 * scenarios. Throws ExitError 2 if nothing matches.
 */
async function called(name: string, all: CatalogueEntry[]): Promise<CatalogueEntry[]> {
  if (name === 'any') return all.filter(isForAny)
  const file = relative(projectRoot, resolve(name))
  // A user's project may have a scenarios/any/primary-power-loss.ts too.
  const isOwnFile = name.endsWith(codeEnding) && existsSync(name) && !all.some(scenario => scenario.file === file)
  const found = all.filter(scenario =>
    [scenario.id, ...(isOwnFile ? [] : [displayId('scenario', scenario.id)])].some(
      id => [id, basename(id)].includes(name) || [name, file].includes(fileOf(id)),
    ),
  )
  // For a short name, a system's own scenario takes precedence over the generic one.
  const closer = found.filter(scenario => !isForAny(scenario)).map(({ system }) => system)
  if (found.length > 0) return found.filter(scenario => !isForAny(scenario) || !closer.includes(scenario.system))
  const { ownScenario } = await import('./own-scenario.ts')
  const own = await ownScenario(name)
  if (own) return own
  const ids = displayIds(
    'scenario',
    all.map(({ id }) => id),
  )
  throw new ExitError(
    exitCodes.usage,
    `unknown scenario ${JSON.stringify(name)}; ` +
      `available scenarios:\n${ids
        .toSorted()
        .map(id => `  ${id}`)
        .join('\n')}`,
  )
}

/** The limits that a target file of this system may set. */
export async function knownLimits(system: string): Promise<string[]> {
  return [
    ...new Set([
      // Valid for every scenario: how busy this host may be, and how long a recovered cluster is watched.
      'hostCrowdedMs',
      'recoveryWatchMs',
      ...(await catalogue())
        .filter(scenario => scenario.system === system)
        .flatMap(({ bounds: limits }) => Object.keys(limits)),
    ]),
  ]
}

/** Throws ExitError 2 if the target sets a limit that no scenario uses. A typo would otherwise be ignored. */
export async function requireKnownLimits(names: string[], system: string): Promise<void> {
  const known = await knownLimits(system)
  const strange = names.find(name => !known.includes(name))
  if (strange !== undefined)
    throw new ExitError(
      exitCodes.usage,
      `the target file sets the limit ${limitName(strange)}, ` +
        `which no ${displayId('system', system)} scenario uses; ` +
        `valid limits: ${known.map(limitName).toSorted().join(', ')}`,
    )
}

/**
 * Destructive scenarios run last, and irreversible ones last of all. Upgrades follow the other faults, because nodes
 * may keep the new version.
 */
function destroyingLast(scenarios: CatalogueEntry[]): CatalogueEntry[] {
  const rank = ({ destroys }: CatalogueEntry): number => [undefined, 'for a while', 'for good'].indexOf(destroys)
  const upgrades = ({ needs, destroys }: CatalogueEntry): number => Number(!destroys && needs.includes('upgrade'))
  return scenarios.toSorted((a, b) => rank(a) - rank(b) || upgrades(a) - upgrades(b))
}

function systemsOf(all: CatalogueEntry[]): string[] {
  return [...new Set(all.map(scenario => scenario.system))]
}
