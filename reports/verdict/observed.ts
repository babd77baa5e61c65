// What a verdict needs from a scenario's events. It is small, so a verdict can be made of any number of scenarios.
import type { Measures, ScenarioView } from '../../harness/check.ts'
import type { ScenarioHead } from '../../harness/history/frames.ts'
import { outlineOf, type Outline } from '../../harness/history/outline.ts'
import type { Glossary } from '../glossary.ts'
import { causesIn } from './causes.ts'
import { checksFor } from './scope.ts'
import { checksInAnyPhase, exemptionsOf, type Exemption } from '../../harness/scenario/exemption.ts'

export interface ObservedScenario extends ScenarioHead {
  outline: Outline
  measures: Measures
  caveats: string[]
  neverPrimary: string[] | undefined
  unusedChecks?: string[] | undefined
  hasFault: boolean
  exemptions: Exemption[]
  /** what went wrong besides the checks */
  causes: string[]
  /** for each check that judges some phase, why it could not be checked */
  unwatched: Map<string, string | undefined>
}

export function observe(view: ScenarioView, glossary: Glossary): ObservedScenario {
  const { events, ...head } = view
  const checks = checksFor(view, glossary)
  const outline = outlineOf(events)
  const hasFault = outline.some(({ type }) => type === 'fault')
  const exemptions = exemptionsOf(view.begin, { hasFault })
  const listed = checksInAnyPhase({ ...view.begin, exemptions })
  return {
    ...head,
    outline,
    hasFault,
    exemptions,
    measures: glossary.measure(view),
    caveats: glossary.caveats(view),
    neverPrimary: glossary.neverPrimary?.(view),
    unusedChecks: glossary.unusedChecks?.(view),
    causes: causesIn(view),
    unwatched: new Map(listed.map(name => [name, checks.find(check => check.name === name)?.unwatched?.(view)])),
  }
}
