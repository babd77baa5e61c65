// Chooses and orders the scenarios of a run. Destructive ones and the hand-back run last, and only on request.
import type { Target } from '../../harness/target/target.ts'
import { upgradesForGood } from './capabilities.ts'
import { catalogue, chooseScenarios, namedSingly, type CatalogueEntry } from './catalogue.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { displayId } from '../../harness/history/stored-ids.ts'

export interface ScenarioSelection {
  handBack?: boolean
  destroy?: boolean
  /** only the smoke tests */
  short?: boolean
  /** the twin is kept after the run */
  keep?: boolean
  repeat?: number
  /** the scenarios are repeated on one cluster for this many minutes */
  soak?: number
  /** the run is queued for a fleet, whose other jobs need the cluster */
  queued?: boolean
  /** the cases of the test plan that is named, in its order */
  planned?: CatalogueEntry[] | undefined
}

/**
 * `real` is undefined for a twin, which may be destroyed. Throws ExitError 2 if a
 * scenario that was named cannot run.
 */
export async function chooseFor(
  names: string[],
  { system, real }: { system: string; real: Pick<Target, 'name' | 'upgrade'> | undefined },
  {
    handBack = false,
    destroy = false,
    short = false,
    keep = false,
    repeat = 1,
    soak,
    queued = false,
    planned,
  }: ScenarioSelection,
): Promise<CatalogueEntry[]> {
  if (handBack && destroy)
    throw new ExitError(
      exitCodes.usage,
      '--destroy cannot be combined with --hand-back: no cluster may be left to hand back',
    )
  const all =
    planned ?? (await chooseScenarios(names, system)).filter(({ smoke }) => smoke || !short || names.length > 0)
  if (all.length === 0)
    throw new ExitError(
      exitCodes.usage,
      `--short leaves out all scenarios of ${displayId('system', system)}: name some, or run all without it`,
    )
  const closing = all.find(({ onlyWith }) => onlyWith)
  if (closing)
    throw new ExitError(
      exitCodes.usage,
      `${closing.id} cannot run by itself: add ${closing.onlyWith ?? ''} to a run of other scenarios`,
    )
  const named = namedSingly(names)
  const harms = (scenario: CatalogueEntry): boolean => needsDestroy(real ?? {}, scenario)
  const destroying = named.length > 0 ? (planned ?? (await chooseScenarios(named, system))).findLast(harms) : undefined
  const destroyer = displayId('scenario', destroying?.id ?? '')
  if (destroying?.destroys === 'for good' && handBack)
    throw new ExitError(exitCodes.usage, `${destroyer} leaves no cluster to hand back: run it without --hand-back`)
  if (destroying?.destroys === 'for good' && soak)
    throw new ExitError(exitCodes.usage, `${destroyer} leaves no cluster for a second run: run it without --soak`)
  if (destroying && real !== undefined && !destroy)
    throw new ExitError(
      exitCodes.usage,
      `${destroyer} ${damageOf(destroying)}: to run it on ${real.name}, ` +
        (queued ? 'reserve that cluster and use `haywire run --destroy`' : 'add --destroy'),
    )
  const chosen = all.filter(
    scenario =>
      !harms(scenario) ||
      ((real === undefined || destroy) &&
        !(
          (handBack || soak || (keep && real === undefined && named.length === 0)) &&
          scenario.destroys === 'for good'
        )),
  )
  if (real !== undefined && repeat > 1 && chosen.some(({ destroys }) => destroys === 'for good'))
    throw new ExitError(
      exitCodes.usage,
      `after ${displayId('scenario', chosen.at(-1)?.id ?? '')} there is no cluster for a second run: ` +
        'use --repeat without --destroy',
    )
  return handBack ? [...chosen, await handingBack(system)] : chosen
}

/** Whether no heal could undo what the scenario does to this real cluster. */
export function needsDestroy(
  real: Pick<Target, 'upgrade'>,
  scenario: Pick<CatalogueEntry, 'needs' | 'destroys'>,
): boolean {
  return scenario.destroys !== undefined || upgradesForGood(real, scenario)
}

/** Why a scenario needs --destroy. */
export function damageOf({ needs }: Pick<CatalogueEntry, 'needs'>): string {
  if (needs.includes('wipe')) return "deletes a standby's data"
  return needs.includes('upgrade') ? 'upgrades the nodes irreversibly' : 'destroys the cluster'
}

async function handingBack(system: string): Promise<CatalogueEntry> {
  const found = (await catalogue()).find(scenario => scenario.system === system && scenario.onlyWith === '--hand-back')
  if (found) return found
  throw new ExitError(
    exitCodes.usage,
    `${displayId('system', system)} has no hand-back scenario: run without --hand-back`,
  )
}

/** The system's scenarios that were not chosen, each with the reason. With `names`, only those that they stand for. */
export async function leftOut(
  chosen: Pick<CatalogueEntry, 'id'>[],
  system: string,
  { short = false }: Pick<ScenarioSelection, 'short'> = {},
  names: string[] = [],
): Promise<{ id: string; why: string }[]> {
  const others = (await chooseScenarios(names, system)).filter(({ id }) => !chosen.some(scenario => scenario.id === id))
  return others.map(scenario => ({
    id: scenario.id,
    why: short && names.length === 0 && !scenario.smoke ? 'which --short leaves out' : `which ${damageOf(scenario)}`,
  }))
}
