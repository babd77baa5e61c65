// What reports need to know beyond a run's folder. The program supplies it, so that reports name no product.
import type { Check, Measures, ScenarioView } from '../harness/check.ts'
import type { Presentation } from '../harness/presentation.ts'

export type GlossaryCheck = Pick<
  Check,
  'name' | 'title' | 'topic' | 'finalState' | 'statement' | 'bounds' | 'tolerances' | 'unwatched'
>

export interface Glossary {
  /** by fault kind: what the fault does, and what it cannot show */
  faults: Record<string, string>
  /** the kinds of fault that are planned operations, although their effect does not say so */
  gracefulFaults?: string[]
  /** by requirement id */
  rows: Record<string, { statement: string; source: string; system?: string; optional?: boolean }>
  /** by the system's name */
  systems: Record<string, Presentation & { checks: readonly GlossaryCheck[] }>
  /** the figures that the checks measure in a scenario */
  measure(view: ScenarioView): Measures
  /** the phases of the cluster, and of each node that a fault hit */
  phases?(view: ScenarioView): PhaseLine[]
  /** the ways in which a scenario's evidence is weaker than its checks suggest, one sentence each */
  caveats(view: ScenarioView): string[]
  /** the listed checks that belong only to disruptions that did not happen, and so have no verdict */
  unusedChecks?(view: ScenarioView): string[]
  /** the nodes that were not seen as primary in a scenario; undefined if no primary was seen */
  neverPrimary?(view: ScenarioView): string[] | undefined
}

export interface PhaseLine {
  /** undefined for the cluster */
  node: string | undefined
  phases: { name: string; from: number; to: number }[]
}
