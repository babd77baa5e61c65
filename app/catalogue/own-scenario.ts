// Loads a user's own scenario, from a file in any folder.
import { messageOf } from '../../harness/text/error-text.ts'
import { existsSync } from 'node:fs'
import { basename, extname, isAbsolute, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { befallings } from '../../harness/compat/released-names.ts'
import type { Target } from '../../harness/target/target.ts'
import { ExitError, exitCodes } from '../exit.ts'
import './import-hook.ts'
import { mistakesInOptions, mistakesOn, unknownAmong } from './mistakes.ts'
import { idOf, isDefinition, isForProduct, isPlainForAny, perSystem, type Exported } from './per-system.ts'
import { mistakesForProduct, optionsNeedingSystem } from './product-mistakes.ts'
import { isPlanFile } from './test-plan/in-run.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import { Timing } from './timing.ts'

/** Undefined if there is no such file. Throws ExitError 2 if the file has no valid scenario. */
export async function ownScenario(path: string): Promise<(Scenario & { file: string })[] | undefined> {
  const file = resolve(path)
  if (!/\.[jt]s$/.test(file) || !existsSync(file)) return undefined
  const { default: scenario } = await load(file)
  const name = basename(file, extname(file))
  if (typeof scenario !== 'object' || scenario === null)
    throw refusal(path, ['it exports no scenario. Write: export default scenario({ title: … }, async t => { … })'])
  const mistakes = mistakesIn(scenario, name)
  if (mistakes.length > 0) throw refusal(path, mistakes)
  const scenarios = perSystem(scenario, name)
  if (scenarios.length === 0) throw refusal(path, ['it runs on none of the systems in its `systems`.'])
  return scenarios.map(each => ({ ...each, file }))
}

/** Throws ExitError 2 if a user's scenario among these has a mistake that shows on this target. */
export async function requireSound(target: Target, scenarios: (Scenario & { file: string })[]): Promise<void> {
  for (const scenario of scenarios.filter(({ file }) => isAbsolute(file))) {
    const mistakes = isPlanFile(scenario.file) ? [] : await mistakesOn(target, scenario)
    if (mistakes.length === 0) mistakes.push(...(await Timing.of(target, scenario)).mistakes)
    if (mistakes.length > 0) throw refusal(scenario.file, mistakes)
  }
}

function mistakesIn(scenario: Exported, name: string): string[] {
  if (isForProduct(scenario)) return mistakesForProduct(scenario)
  const id = idOf(scenario, name)
  const folder = isDefinition(scenario) || isPlainForAny(scenario) ? 'any' : scenario.system
  if (id !== `${folder}/${name}` && id !== `${storedId('system', folder)}/${name}`)
    return [`its default export must be a scenario with the id ${folder ?? 'SYSTEM'}/${name}, but is ${id ?? 'none'}`]
  if (isDefinition(scenario)) {
    const misplaced = optionsNeedingSystem(scenario)
    return misplaced.length > 0 ? misplaced : mistakesInOptions(scenario)
  }
  return isPlainForAny(scenario) ? unknownAmong('befalls', [scenario.befalls], befallings) : []
}

function refusal(path: string, mistakes: string[]): ExitError {
  return new ExitError(exitCodes.usage, mistakes.map(mistake => `${path}: ${mistake}`).join('\n'))
}

async function load(file: string): Promise<{ default?: Exported }> {
  try {
    return (await import(pathToFileURL(file).href)) as { default?: Exported }
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `${file} cannot be loaded: ${messageOf(cause)}`, { cause })
  }
}
