// Which scenarios a run is made of, and in which order: what a cluster does not survive, and what hands it back, comes
// last and only where it was asked for.
import { catalogue, chooseScenarios, type CatalogueEntry } from './catalogue.ts'
import { ExitError, exitCodes } from '../exit.ts'

export interface ScenarioSelection {
  handBack?: boolean
  destroy?: boolean
  /** only those that every change is tested with */
  short?: boolean
  /** the twin is wanted afterwards */
  keep?: boolean
  repeat?: number
  /** for the queue of a fleet, where other jobs need the cluster */
  queued?: boolean
}

/**
 * `real` is the name of a real cluster; a twin has none, and is there to be broken. Throws ExitError 2 for what was
 * asked for by name and cannot be.
 */
export async function chooseFor(
  names: string[],
  { system, real }: { system: string; real: string | undefined },
  { handBack = false, destroy = false, short = false, keep = false, repeat = 1, queued = false }: ScenarioSelection,
): Promise<CatalogueEntry[]> {
  if (handBack && destroy)
    throw new ExitError(
      exitCodes.usage,
      '--destroy may leave no cluster that --hand-back could hand back: use one of them',
    )
  const all = (await chooseScenarios(names, system)).filter(({ smoke }) => smoke || !short || names.length > 0)
  if (all.length === 0)
    throw new ExitError(
      exitCodes.usage,
      `--short leaves out all scenarios of ${system}: name some, or run all without it`,
    )
  const closing = all.find(({ onlyWith }) => onlyWith)
  if (closing)
    throw new ExitError(
      exitCodes.usage,
      `${closing.id} ends a run and is none by itself: add ${closing.onlyWith ?? ''} to the run of other scenarios`,
    )
  // Like no name at all, `any` asks for what can be run.
  const named = names.filter(name => name !== 'any')
  const destroying =
    named.length > 0 ? (await chooseScenarios(named, system)).findLast(({ destroys }) => destroys) : undefined
  if (destroying?.destroys === 'for good' && handBack)
    throw new ExitError(
      exitCodes.usage,
      `${destroying.id} leaves no cluster that could be handed back: run it without --hand-back`,
    )
  if (destroying && real !== undefined && !destroy)
    throw new ExitError(
      exitCodes.usage,
      `${destroying.id} takes the cluster apart: to run it on ${real}, ${queued ? 'book that, and use `haywire run --destroy`' : 'say so with --destroy'}`,
    )
  const chosen = all.filter(
    ({ destroys }) =>
      !destroys ||
      ((real === undefined || destroy) &&
        !((handBack || (keep && real === undefined && named.length === 0)) && destroys === 'for good')),
  )
  if (real !== undefined && repeat > 1 && chosen.some(({ destroys }) => destroys === 'for good'))
    throw new ExitError(
      exitCodes.usage,
      `after ${chosen.at(-1)?.id ?? ''} there is no cluster for a second run: use --repeat without --destroy`,
    )
  return handBack ? [...chosen, await handingBack(system)] : chosen
}

async function handingBack(system: string): Promise<CatalogueEntry> {
  const found = (await catalogue()).find(scenario => scenario.system === system && scenario.onlyWith === '--hand-back')
  if (found) return found
  throw new ExitError(
    exitCodes.usage,
    `there is no scenario that hands a cluster of ${system} back: run it without --hand-back`,
  )
}

/** Of the system's scenarios those that were not chosen, with why. */
export async function leftOut(
  chosen: CatalogueEntry[],
  system: string,
  { short = false }: Pick<ScenarioSelection, 'short'> = {},
): Promise<{ id: string; why: string }[]> {
  const others = (await chooseScenarios([], system)).filter(({ id }) => !chosen.some(scenario => scenario.id === id))
  return others.map(({ id, smoke }) => ({
    id,
    why: short && !smoke ? 'which --short leaves out' : 'which takes the cluster apart',
  }))
}
