// Turns a plan file into the scenarios of a run, or refuses it with the line of each mistake.
import { readFileSync } from 'node:fs'
import { isAbsolute, resolve } from 'node:path'
import type { PlannedCase } from '../../../harness/history/history.ts'
import { unknownMachinesIn } from '../../../harness/systems/generic/operations/schema.ts'
import { limitName } from '../../../harness/target/limit-names.ts'
import type { Target } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { Mistake } from '../../input/content.ts'
import { knownLimits, type CatalogueEntry } from '../catalogue.ts'
import { chainsOf, digestOf } from './chains.ts'
import { compile } from './compile.ts'
import type { PlannedCases } from './in-run.ts'
import { PlanMistake, spelt, unknownName } from './mistake.ts'
import { readTestPlan } from './read.ts'
import type { Case, Step, TestPlan } from './schema.ts'
import { withMakers } from './shared-data.ts'
import { titleOf } from './titles.ts'
import { whyServiceIsUnclear } from './services.ts'
import { whyStartIsUnclear } from './since.ts'

/** The scenarios of the cases `asked`, or else of all. The whole file must be valid. Throws ExitError 2. */
export async function loadTestPlan(path: string, target: Target, asked: string[] = []): Promise<CatalogueEntry[]> {
  const { plan, refusal } = readTestPlan(path)
  const planFile = { file: resolve(path), plan }
  const mistakes = await unusedLimits(plan, target)
  for (const [name, fault] of Object.entries(plan.faults ?? {}))
    for (const [keys, what] of unknownMachinesIn(fault, target))
      mistakes.push({ path: ['faults', name, ...keys], what })
  mistakes.push(...unclearStarts(plan), ...unclearServices(plan, target))
  const compiled = new Map<Case, CatalogueEntry>()
  for (const chain of chainsOf(plan)) {
    try {
      const scenario = await compile(planFile, chain, target)
      for (const testCase of chain) compiled.set(testCase, scenario)
    } catch (error) {
      if (!(error instanceof PlanMistake)) throw error
      mistakes.push({ path: error.path, what: error.message })
    }
  }
  if (mistakes.length > 0) throw refusal(mistakes)
  const event: PlannedCases['event'] = {
    type: 'test-plan',
    title: plan.plan,
    ...(plan.requirements && { requirements: plan.requirements }),
    cases: plan.cases.map(testCase => listed(testCase, plan, compiled.get(testCase))),
  }
  const chosen =
    asked.length > 0
      ? withMakers(
          plan,
          asked.flatMap(typed => casesCalled(typed, plan)),
        )
      : undefined
  return Promise.all(
    chainsOf(plan, chosen).map(async chain => ({
      ...((!chosen && compiled.get(chain[0])) || (await compile(planFile, chain, target))),
      testPlan: { ...planFile, event, cases: chain.map(({ id }) => id) },
    })),
  )
}

async function unusedLimits(plan: TestPlan, { system }: Target): Promise<Mistake[]> {
  const stated = [plan, ...plan.cases].flatMap(({ limits = {} }, index) =>
    Object.keys(limits).map(id => ({ id, path: [...(index > 0 ? ['cases', `${index - 1}`] : []), 'limits', id] })),
  )
  const known = stated.length > 0 ? await knownLimits(system) : []
  const what = `no check of this system applies that limit; use one of: ${known.map(limitName).toSorted().join(', ')}`
  return stated.filter(({ id }) => !known.includes(id)).map(({ path }) => ({ path, what }))
}

function unclearStarts(plan: TestPlan): Mistake[] {
  return chainsOf(plan).flatMap(chain => {
    const all = chain.flatMap(({ steps = [] }) => steps)
    return chain.flatMap(testCase =>
      (testCase.steps ?? []).flatMap((step, index) => {
        const what = whyStartIsUnclear(step, all.slice(0, all.indexOf(step)))
        const path = ['cases', `${plan.cases.indexOf(testCase)}`, 'steps', `${index}`, 'within']
        return what === undefined ? [] : { path, what }
      }),
    )
  })
}

function unclearServices({ cases }: TestPlan, target: Target): Mistake[] {
  return cases.flatMap(({ steps = [], notApplicable }, number) =>
    (notApplicable ? [] : steps).flatMap((step, index) => {
      const what = whyServiceIsUnclear(step, target)
      return what === undefined ? [] : { path: ['cases', `${number}`, 'steps', `${index}`], what }
    }),
  )
}

function listed(testCase: Case, plan: TestPlan, scenario: CatalogueEntry | undefined): PlannedCase {
  const { limits, faults } = plan
  const { id, title = scenario?.title ?? id, expected, covers = [], notApplicable, steps = [] } = testCase
  const ownCode = testCase.scenario && scenario && isAbsolute(scenario.file) ? readFileSync(scenario.file, 'utf8') : ''
  const stated = Object.entries({ ...limits, ...testCase.limits }).toSorted(([a], [b]) => a.localeCompare(b))
  const digests = steps.map(step => digestOf([decidingPartOf(step), faults?.[step.fault?.toLowerCase() ?? '']]))
  const deciding = [testCase.scenario, ownCode, stated, digests, notApplicable !== undefined]
  return {
    id,
    title,
    preconditions: testCase.preconditions,
    expected,
    covers,
    scenario: scenario?.id,
    digest: digestOf(testCase.byHand ? [...deciding, 'byHand'] : deciding),
    ...(testCase.byHand && { byHand: true }),
    ...(stated.length > 0 && { limits: Object.fromEntries(stated) }),
    ...((testCase.scenario !== undefined || steps.some(({ fault }) => fault)) && { injects: true }),
    chosen: false,
    notApplicable,
    steps: steps.map((step, index) => ({
      number: index + 1,
      title: titleOf(step),
      expected: step.expected,
      digest: digests[index],
    })),
  }
}

/** Rewording a step must not cancel its failure. Only a person judges by `expected`. */
function decidingPartOf({ title: _, expected, ...action }: Step): Step {
  return (action.manual ?? action.task) === undefined ? action : { ...action, expected }
}

/** Commas separate several ids, unless they are part of one. */
function casesCalled(typed: string, { cases }: TestPlan): string[] {
  const ids = cases.map(({ id }) => id)
  return (spelt(typed, ids) === undefined ? typed.split(',') : [typed]).map(part => {
    const found = cases.find(({ id }) => id === spelt(part.trim(), ids))
    if (!found) throw new ExitError(exitCodes.usage, `--case: ${unknownName('case', part, ids)}`)
    if (found.notApplicable === undefined) return found.id
    throw new ExitError(exitCodes.usage, `--case: the plan says that ${found.id} is not applicable`)
  })
}
