// Leaves out the scenarios that crash a kernel or step a clock, unless they are named or the target allows them. This
// happens when scenarios are chosen, because shards, queued jobs and rerun commands name each chosen one.
import { isInContainers } from '../../harness/faults/own-kernel.ts'
import type { Target } from '../../harness/target/target.ts'
import { chooseScenarios, namedSingly, type CatalogueEntry } from './catalogue.ts'

export const consentNeeded =
  'may crash a kernel or step a clock (name the scenario, or add `capabilities.kernel: true`)'

/** In containers such a scenario is skipped anyway, for a reason that consent would not remove. */
export function lacksConsent(target: Target, { needs }: Pick<CatalogueEntry, 'needs'>): boolean {
  return needs.includes('kernel-consent') && !target.capabilities.kernel && !isInContainers(target)
}

/** `real` is undefined for a cluster that Haywire starts for this run. */
export async function byConsent(
  chosen: CatalogueEntry[],
  names: string[],
  real: Target | undefined,
): Promise<{ allowed: CatalogueEntry[]; withheld: { id: string; why: string }[] }> {
  if (!real) return { allowed: chosen, withheld: [] }
  const single = namedSingly(names)
  const named = single.length > 0 ? await chooseScenarios(single, real.system) : []
  const withheld = chosen.filter(one => lacksConsent(real, one) && !named.some(({ file }) => file === one.file))
  return {
    allowed: chosen.filter(one => !withheld.includes(one)),
    withheld: withheld.map(({ id }) => ({ id, why: `which ${consentNeeded}` })),
  }
}
