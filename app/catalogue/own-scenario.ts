// Loads a user's own scenario, from a file in any folder.
import { messageOf } from '../../harness/error-text.ts'
import { existsSync } from 'node:fs'
import { basename, extname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Scenario } from '../../harness/scenario.ts'
import { befallings } from '../../harness/systems/any-cluster.ts'
import { ExitError, exitCodes } from '../exit.ts'
import './import-hook.ts'
import { isForAny, perSystem, type Exported } from './per-system.ts'

/** Undefined where there is no such file; throws ExitError 2 where it holds no scenario. */
export async function ownScenario(path: string): Promise<(Scenario & { file: string })[] | undefined> {
  const file = resolve(path)
  if (!/\.[jt]s$/.test(file) || !existsSync(file)) return undefined
  const { default: scenario } = await load(file)
  const name = basename(file, extname(file))
  const folder = scenario && isForAny(scenario) ? 'any' : scenario?.system
  if (scenario?.id !== `${folder}/${name}`)
    throw new ExitError(
      exitCodes.usage,
      `${path}: its default export must be a scenario with the id SYSTEM/${name}, but is ${scenario?.id ?? 'none'}`,
    )
  if (isForAny(scenario) && !befallings.includes(scenario.befalls))
    throw new ExitError(
      exitCodes.usage,
      `${path}: befalls is ${JSON.stringify(scenario.befalls)}, and has to be one of: ${befallings.join(', ')}`,
    )
  return perSystem(scenario).map(each => ({ ...each, file }))
}

async function load(file: string): Promise<{ default?: Exported }> {
  try {
    return (await import(pathToFileURL(file).href)) as { default?: Exported }
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `${file} cannot be loaded: ${messageOf(cause)}`, { cause })
  }
}
