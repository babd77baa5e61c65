// Compiles a case of a test plan, together with the cases that continue it, to an ordinary scenario for one target.
import { dirname, resolve } from 'node:path'
import { displayId, displayIds } from '../../../harness/history/stored-ids.ts'
import type { ScenarioDefinition, ScenarioOptions } from '../../../harness/scenario/define.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import type { Need } from '../../../harness/target/needs.ts'
import { dataNodesOf, type Target } from '../../../harness/target/target.ts'
import { catalogue, type CatalogueEntry } from '../catalogue.ts'
import { dryRun } from '../dry-run.ts'
import { ownScenario } from '../own-scenario.ts'
import { isForAny, perSystem } from '../per-system.ts'
import { doneByHand } from './by-hand.ts'
import { scenarioIdOf, type Chain } from './chains.ts'
import { disruptionsIn } from './impact.ts'
import type { Findings } from './injections.ts'
import { PlanMistake, unknownName } from './mistake.ts'
import { perform } from './perform.ts'
import type { TestPlan } from './schema.ts'
import { checksAskedBy } from './scope.ts'

export interface PlanFile {
  /** absolute */
  file: string
  plan: TestPlan
}

/** Rejects with a `PlanMistake`. */
export async function compile({ file, plan }: PlanFile, chain: Chain, target: Target): Promise<CatalogueEntry> {
  const [first] = chain
  const path = ['cases', plan.cases.indexOf(first)]
  const scenario = await (
    first.scenario === undefined ? ofSteps(plan, chain, target) : named(first.scenario, file, target)
  ).catch((cause: unknown) => {
    throw cause instanceof PlanMistake ? cause : new PlanMistake([...path, first.steps ? 'steps' : 'scenario'], cause)
  })
  const limits = [plan, ...chain].reduce((all, part) => ({ ...all, ...part.limits }), { ...scenario.statedLimits })
  return {
    file,
    ...scenario,
    id: scenarioIdOf(first),
    title: chain.map(({ title = scenario.title }) => title).join('; '),
    ...(chain.length === 1 && first.expected !== undefined && { expected: first.expected }),
    covers: [...new Set(chain.flatMap(({ covers = [] }) => covers))],
    needs: [...new Set([...scenario.needs, ...((first.needs ?? []) as Need[])])],
    ...(Object.keys(limits).length > 0 && { statedLimits: limits }),
  }
}

async function named(typed: string, planFile: string, { system }: Target): Promise<CatalogueEntry> {
  const isFile = /\.[jt]s$/.test(typed)
  const path = resolve(dirname(planFile), typed.replaceAll('\\', '/'))
  const all = isFile ? await ownScenario(path) : (await catalogue()).filter(({ onlyWith }) => !onlyWith)
  if (!all) throw new Error(`there is no file ${path}`)
  const namesOf = ({ id }: Scenario): string[] =>
    [displayId('scenario', id), id].flatMap(name => [name, name.replace(/.*\//, '')])
  const called = all.filter(scenario => isFile || namesOf(scenario).includes(typed.toLowerCase()))
  const fitting = called.filter(scenario => scenario.system === system)
  const found = fitting.find(scenario => !isForAny(scenario)) ?? fitting[0]
  if (found) return found
  if (called.length > 0) throw new Error(`${typed} does not run on the system ${displayId('system', system)}`)
  const ids = all.flatMap(scenario => (scenario.system === system ? scenario.id : []))
  throw new Error(unknownName('scenario', typed, displayIds('scenario', ids)))
}

async function ofSteps(plan: TestPlan, chain: Chain, target: Target): Promise<Scenario> {
  const found = await rehearsals(plan, chain, target)
  const rounds = disruptionsIn(
    found.flatMap(({ rounds }) => rounds),
    target,
  )
  const needs = [
    ...new Set([...found.flatMap(({ needs }) => [...needs]), ...chain.flatMap(({ needs = [] }) => needs as Need[])]),
  ]
  const scenario = scenarioOn(
    target,
    { needs: needs.filter(need => need !== 'holder'), disruption: rounds.length > 0 ? rounds : { failure: 'none' } },
    async t => void (await perform(t, plan, chain)),
  )
  return {
    ...(chain[0].byHand ? doneByHand(scenario) : scenario),
    askedChecks: checksAskedBy(chain),
    ...(found.some(({ destroys }) => destroys) && { destroys: 'for a while' }),
    // Steps that name their nodes also run on a cluster without roles.
    needs: withRoleNeeds(scenario.needs, target.system === 'described' && needs.includes('holder')),
  }
}

/** Which node is the primary shows only at run time, so there is also a dry run with each node in that role. */
async function rehearsals(plan: TestPlan, chain: Chain, target: Target): Promise<Findings[]> {
  const found: Findings[] = []
  let preferred: string | undefined
  // Without this need, `t.wipeNode()` refuses.
  const draft = scenarioOn(target, { needs: ['wipe'] }, async t => {
    found.push(await perform(t, plan, chain, preferred))
  })
  await dryRun(target, draft)
  for (const { name } of found[0]?.rounds.length ? dataNodesOf(target.nodes) : []) {
    preferred = name
    // A case may rightly assume where the role is. If it is elsewhere, the run ends at that step.
    await dryRun(target, draft).catch(() => undefined)
  }
  return found
}

export function scenarioOn(
  { system }: Target,
  options: Omit<ScenarioOptions, 'title'>,
  body: ScenarioDefinition['body'],
): Scenario {
  const systems = [system] as ScenarioOptions['systems']
  const [scenario] = perSystem({ options: { ...options, title: '', systems }, body }, 'case')
  if (!scenario) throw new Error(`the system ${displayId('system', system)} cannot be tested with these faults`)
  return scenario
}

function withRoleNeeds(needs: Need[], usesRoles: boolean): Need[] {
  return [...needs.filter(need => need !== 'holder' && need !== 'standby'), ...(usesRoles ? ['holder' as const] : [])]
}
