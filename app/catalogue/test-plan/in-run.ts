// What a run needs to know about the test plan that its scenarios come from.
import type { TestPlanEvent } from '../../../harness/history/history.ts'
import type { Target } from '../../../harness/target/target.ts'
import type { CatalogueEntry } from '../catalogue.ts'
import { chainsOf } from './chains.ts'
import type { PlanFile } from './compile.ts'

export interface PlannedCases extends PlanFile {
  /** the ids of the cases that the scenario runs */
  cases: string[]
  event: Omit<TestPlanEvent, 't'>
}

type Entries = readonly Pick<CatalogueEntry, 'testPlan'>[]

/** Notepad adds `.txt`. */
export function isPlanFile(name: string): boolean {
  return /\.ya?ml(?:\.txt)?$/i.test(name)
}

/** The plan, with the cases of all these scenarios as the chosen ones. */
export function testPlanOf(scenarios: Entries): PlannedCases | undefined {
  const planned = scenarios.flatMap(({ testPlan }) => testPlan ?? [])
  const [first] = planned
  if (!first) return undefined
  const cases = planned.flatMap(({ cases }) => cases)
  const listed = first.event.cases.map(one => ({ ...one, chosen: cases.includes(one.id) }))
  return { ...first, cases, event: { ...first.event, cases: listed } }
}

/** The arguments of `haywire run` that choose these cases. */
export function argumentsFor({ file, cases, event }: PlannedCases): string[] {
  const isWhole = event.cases.every(({ chosen, notApplicable }) => chosen || notApplicable !== undefined)
  return [file, ...(isWhole ? [] : cases.flatMap(id => ['--case', id]))]
}

/** The runner gets the plan as it was confirmed, even if its file is edited meanwhile. */
export function withTestPlan(target: Target, scenarios: Entries): Target {
  const { file, plan, cases } = testPlanOf(scenarios) ?? {}
  return plan ? { ...target, testPlan: { file, plan, cases } } : target
}

/** The scenarios of the plan that `withTestPlan` has added. */
export async function plannedScenarios(target: Target): Promise<CatalogueEntry[]> {
  if (!target.testPlan) return []
  const planned = target.testPlan as Omit<PlannedCases, 'event'>
  const { compile } = await import('./compile.ts')
  return Promise.all(chainsOf(planned.plan, planned.cases).map(chain => compile(planned, chain, target)))
}
