// Prints the dry run for one cluster.
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { printPlans } from '../../../app/catalogue/plan.ts'
import type { PreviewOptions } from '../../../app/catalogue/preview/preview.ts'
import type { Target } from '../../../harness/target/target.ts'

export function printPlan(
  target: Target,
  scenarios: CatalogueEntry[],
  say: (line: string) => void,
  options: PreviewOptions = {},
): Promise<void> {
  return printPlans([{ target, scenarios }], say, options)
}
