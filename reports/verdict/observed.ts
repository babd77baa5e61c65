// What a verdict needs from a scenario's events. It is small, so a verdict can be made of any number of scenarios.
import type { Measures, ScenarioView } from '../../harness/check.ts'
import type { ScenarioHead } from '../../harness/history/frames.ts'
import { outlineOf, type Outline } from '../../harness/history/outline.ts'
import type { Glossary } from '../glossary.ts'
import { causesIn } from './causes.ts'
import { checksFor } from './scope.ts'

export interface ObservedScenario extends ScenarioHead {
  outline: Outline
  measures: Measures
  caveats: string[]
  neverPrimary: string[] | undefined
  unusedChecks?: string[] | undefined
  /** what went wrong besides the checks */
  causes: string[]
  /** by the name of a listed check, why it could not be checked */
  unwatched: Map<string, string | undefined>
}

export function observe(view: ScenarioView, glossary: Glossary): ObservedScenario {
  const { events, ...head } = view
  const checks = checksFor(view, glossary)
  const listed = view.begin?.promises ?? []
  return {
    ...head,
    outline: outlineOf(events),
    measures: glossary.measure(view),
    caveats: glossary.caveats(view),
    neverPrimary: glossary.neverPrimary?.(view),
    unusedChecks: glossary.unusedChecks?.(view),
    causes: causesIn(view),
    unwatched: new Map(listed.map(name => [name, checks.find(check => check.name === name)?.unwatched?.(view)])),
  }
}
