// Chooses the runs that must fail: the published failures, and planted defects for the checks that those leave out.
import { readFileSync } from 'node:fs'
import { plantedDefects, readDefect, shownFolder, type Defect } from '../../app/catalogue/defect.ts'
import { twins } from '../../app/targets/twins.ts'
import { displayId, displayIds } from '../../harness/history/stored-ids.ts'
import { generic } from '../../harness/systems/generic/system.ts'
import { failuresIn } from '../failure-table.ts'
import { control, failing, type Failure, type Item } from './items.ts'

const page = readFileSync('docs/internals/defects.md', 'utf8')
const [published = '', invented = ''] = page.split('### Invented defects')

export const publishedFailures: Failure[] = rowsOf(published)
export const inventedFailures: Failure[] = rowsOf(invented)

/**
 * Each failure, and then its scenario without the defect. Many share that control run, and the clusters in `proven`
 * need none.
 */
export function withControls(failures: Failure[], proven: string[] = []): Item[] {
  const items = failures.flatMap(failure => {
    const { twin, defect } = failure
    return [failing(failure), ...(defect === undefined || proven.includes(twin) ? [] : [control(failure)])]
  })
  return [...new Map(items.map(item => [item.name, item])).values()]
}

/** A check, and a run that should fail it. */
interface Candidate extends Omit<Failure, 'checks'> {
  check: string
  system: string
  /** lower is tried first */
  cost: number
}

/** One planted defect for each check that has one and that no published failure fails. */
export function defectsForTheOtherChecks(): Failure[] {
  const covered = new Set(publishedFailures.flatMap(({ checks }) => checks.map(check => keyOf(check, generic.name))))
  const chosen = new Map<string | undefined, Failure>()
  for (const { check, system, twin, scenario, defect } of candidates().toSorted((a, b) => a.cost - b.cost)) {
    if (covered.has(keyOf(check, system))) continue
    covered.add(keyOf(check, system))
    chosen.set(defect, { twin, scenario, defect, checks: [...(chosen.get(defect)?.checks ?? []), check] })
  }
  return [...chosen.values()].toSorted((a, b) => a.twin.localeCompare(b.twin))
}

function candidates(): Candidate[] {
  const ofClusters = [...publishedFailures, ...inventedFailures].flatMap(({ twin, defect }) =>
    defect === undefined ? [] : candidatesOf(twin, readDefect(defect)),
  )
  const ofProducts = Object.entries(twins).flatMap(([twin, { system }]) =>
    plantedDefects(system).flatMap(defect => candidatesOf(twin, defect)),
  )
  return [...ofClusters, ...ofProducts]
}

function candidatesOf(twin: string, defect: Defect): Candidate[] {
  const { system, long, breaks = [], scenarios: [scenario] = [] } = defect
  if (scenario === undefined) return []
  // Virtual machines are slowest. A run that ends at its first failure may not reach a defect's other checks.
  const cost = (twin === 'drbd' ? 4 : 0) + (breaks.length > 1 ? 2 : 0) + (long ? 1 : 0)
  const run = { twin, system, scenario: displayId('scenario', scenario), defect: shownFolder(defect), cost }
  return displayIds('check', breaks).map(check => ({ ...run, check }))
}

/** Products have checks of their own under the same id, such as `gui-as-documented`. Each of those counts. */
function keyOf(check: string, system: string): string {
  const isGeneral = generic.checks.some(({ name }) => displayId('check', name) === check)
  return isGeneral ? check : `${system} ${check}`
}

function rowsOf(part: string): Failure[] {
  return failuresIn(part).map(({ cluster, check, ...run }) => ({ ...run, twin: cluster, checks: [check] }))
}
