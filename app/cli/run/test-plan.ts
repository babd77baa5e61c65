// The arguments of a command that runs a test plan: the plan's file and `--case`.
import type { CatalogueEntry } from '../../catalogue/catalogue.ts'
import { lackingFor } from '../../catalogue/capabilities.ts'
import { lacksConsent, lacksOutageConsent } from '../../catalogue/consent.ts'
import { isPlanFile, testPlanOf, withTestPlan } from '../../catalogue/test-plan/in-run.ts'
import { withMakers } from '../../catalogue/test-plan/shared-data.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { hideSecretsOf } from '../../targets/console-secrets.ts'
import { openTarget, type OpenTarget } from '../../targets/open-target.ts'
import { findTwin } from '../../targets/twins.ts'
import { variantFor } from '../../targets/variant.ts'
import type { Options } from './options.ts'

export type PlanArguments = Partial<
  Pick<Options, 'target' | 'variant' | 'case' | 'shard' | 'workers' | 'short' | 'plan' | 'resume'>
>

/** The chosen cases, and the one cluster that runs them all. Undefined if no plan is named. Throws ExitError 2. */
export async function casesAskedFor(
  typed: string[],
  { target, variant, case: asked = [], shard, workers = 1, short, plan, resume }: PlanArguments,
): Promise<{ usual: OpenTarget; scenarios: CatalogueEntry[] } | undefined> {
  const path = typed.find(isPlanFile)
  if (path === undefined)
    return asked.length > 0 && resume === undefined
      ? refuse('--case needs a test plan or --resume: haywire run plan.yaml --case ID')
      : undefined
  if (typed.length > 1) refuse(`a test plan runs by itself: name only ${path}, and choose its cases with --case`)
  const { loadTestPlan } = await import('../../catalogue/test-plan/load.ts')
  if (target === undefined) refuse(`a test plan needs --target. If ${path} is the target file, write --target ${path}`)
  if (shard || workers !== 1 || short)
    refuse('a test plan runs in its order on one cluster: use --case instead of --shard, --workers or --short')

  const usual = openTarget(target, variant)
  const scenarios = await loadTestPlan(path, usual.described, asked)
  hideSecretsOf(withTestPlan(usual.described, scenarios))
  const twin = variant === undefined ? findTwin(target) : undefined
  const suited = twin && variantFor(twin, scenarios)
  if (suited !== undefined && suited !== twin?.demonstrations[0])
    return casesAskedFor(typed, { target, variant: suited, case: asked, plan })

  const casesOf = (scenario: CatalogueEntry): string => testPlanOf([scenario])?.cases.join(', ') ?? ''
  for (const scenario of scenarios) {
    if (scenario.destroys === 'for good' && scenario !== scenarios.at(-1))
      refuse(`the case ${casesOf(scenario)} leaves no cluster for those after it: move it to the end of the plan`)
    if (usual.real && lacksConsent(usual.real, scenario))
      refuse(
        `the case ${casesOf(scenario)} may crash a kernel or step a clock: ` +
          `allow that with \`capabilities.kernel: true\` in ${target}, or choose other cases with --case`,
      )
    const isNamed = scenario.testPlan?.cases.some(id => asked.includes(id))
    if (usual.real && !isNamed && !lackingFor(usual.real, scenario) && (await lacksOutageConsent(usual.real, scenario)))
      refuse(
        `the case ${casesOf(scenario)} breaks several nodes at once: ` +
          `allow that with \`blastRadius: full-outage\` in ${target}, or name the cases to run with --case`,
      )
    if (asked.length > 0 && scenario.testPlan?.cases[1] !== undefined)
      process.stderr.write(`the cases ${casesOf(scenario)} continue each other, so they run together\n`)
  }
  const planned = testPlanOf(scenarios)
  if (planned && asked.length > 0 && planned.cases.some(id => withMakers(planned.plan, [id]).length > 1))
    process.stderr.write(`the cases ${planned.cases.join(', ')} run together, because one checks another's test data\n`)
  return { usual, scenarios }
}

function refuse(why: string): never {
  throw new ExitError(exitCodes.usage, why)
}
