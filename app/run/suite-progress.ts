// Gives the progress of a run its estimates, for all the clusters that the run uses.
import type { Target } from '../../harness/target/target.ts'
import { Progress, type Estimate } from '../../reports/terminal/progress.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { needingPerson } from '../catalogue/needs-person.ts'
import { expectedTimes } from '../catalogue/schedule.ts'
import { startMsOf } from '../catalogue/usual-times.ts'

interface Options {
  /** otherwise the scenarios that need a person are skipped */
  attended: boolean
}

/** For a suite that takes several runs. Each of them corrects its own estimates once its cluster is up. */
export async function progressOf(
  parts: { target: { described: Target }; scenarios: CatalogueEntry[] }[],
  options: Options & { workers: number },
): Promise<Progress> {
  const progress = new Progress(options.workers)
  for (const { target, scenarios } of parts) {
    const [first, ...others] = await estimatesOf(target.described, scenarios, options)
    if (first) progress.expect([{ ...first, startMs: startMsOf(target.described) }, ...others])
  }
  return progress
}

export async function estimatesOf(target: Target, scenarios: CatalogueEntry[], options: Options): Promise<Estimate[]> {
  const times = await expectedTimes(target, scenarios)
  const skipped = options.attended ? [] : await needingPerson(target, scenarios)
  return scenarios.map(({ id }, index) => ({ id, expectedMs: skipped.includes(id) ? 0 : (times[index] ?? 0) }))
}
