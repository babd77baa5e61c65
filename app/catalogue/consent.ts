// Leaves out the scenarios that crash a kernel, step a clock or break several nodes at once, unless they are named or the
// target allows them. This happens when scenarios are chosen, because shards, queued jobs and rerun commands name each
// chosen one.
import { isInContainers } from '../../harness/faults/own-kernel.ts'
import type { Target } from '../../harness/target/target.ts'
import { dismantles } from './capabilities.ts'
import { chooseScenarios, namedSingly, type CatalogueEntry } from './catalogue.ts'
import { dryRun } from './dry-run.ts'

export const consentNeeded =
  'may crash a kernel or step a clock (name the scenario, or add `capabilities.kernel: true`)'
const outageConsentNeeded = 'may break several nodes at once (name the scenario, or add `blastRadius: full-outage`)'

/** In containers such a scenario is skipped anyway, for a reason that consent would not remove. */
export function lacksConsent(target: Target, { needs }: Pick<CatalogueEntry, 'needs'>): boolean {
  return needs.includes('kernel-consent') && !target.capabilities.kernel && !isInContainers(target)
}

/** What a target file allows if no scenario is named. */
export function withDefaultBlastRadius(real: Target): Target {
  return needsOutageConsent(real) ? { ...real, mayLose: 'one node' } : real
}

/** A scenario that takes the cluster apart needs `--destroy` instead. If the dry run throws, the run reports that. */
export async function lacksOutageConsent(real: Target, scenario: CatalogueEntry): Promise<boolean> {
  // Only the run shows whether Haywire starts a compose project.
  if (!needsOutageConsent(real) || real.compose !== undefined || dismantles(scenario)) return false
  return (await dryRun(real, scenario).catch(() => [])).length > 1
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
  const withheld: { id: string; why: string }[] = []
  for (const one of chosen.filter(({ file }) => !named.some(other => other.file === file)))
    if (lacksConsent(real, one)) withheld.push({ id: one.id, why: `which ${consentNeeded}` })
    else if (await lacksOutageConsent(real, one)) withheld.push({ id: one.id, why: `which ${outageConsentNeeded}` })
  return { allowed: chosen.filter(one => !withheld.some(({ id }) => id === one.id)), withheld }
}

function needsOutageConsent({ mayLose, twin, simulator, nodes }: Target): boolean {
  return mayLose === undefined && !twin && !simulator && nodes.length > 1
}
