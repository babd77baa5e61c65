// What a scenario for one product may state, and what that product supplies for it.
import type { MayDiffer } from '../history/history.ts'
import type { ExpectedLine } from '../logs.ts'
import type { Need } from '../target/needs.ts'
import type { Duration } from '../time/duration.ts'
import type { ClusterDriver } from './context.ts'
import type { ScenarioDefinition, ScenarioOptions } from './define.ts'
import type { Disruption, DisruptionFacts } from './disruption.ts'
import type { Scenario, ScenarioLimit } from './scenario.ts'
import type { ExemptChecks } from './exemption.ts'

/** The first argument of `scenario()` for one product. It states only what differs from the standard. */
export interface ProductOptions<Name extends string = string>
  extends
    Pick<ScenarioOptions, 'title' | 'needs' | 'checks' | 'expected'>,
    Pick<Scenario, 'destroys' | 'long' | 'smoke' | 'onlyWith'> {
  /** The product. The scenario's id is this name, a slash, and the name of the file without its extension. */
  system: Name
  /**
   * What the scenario does to the cluster. It selects the standard checks and limits. A `procedure`, such as an
   * installation, has no workload unless it `needs` one. Its `checks` judge it, and unless it `destroys` the cluster,
   * so do the invariants and the rules of the recovered phase. Default: the primary loses power.
   */
  disruption?: Disruption | 'procedure'
  /** Checks that the product cannot pass here, each with the reason. Reports list them as not checked. */
  waived?: Record<string, string>
  /**
   * Checks that do not judge one phase, with the reason. Reports show them and `--strict` accepts them, so a check for
   * split brain or data loss can only be `waived`, unless the scenario `destroys` the cluster.
   */
  exemptions?: ExemptChecks[]
  /**
   * The earlier form of `exemptions`: these checks judge no phase, and reports say that no reason was given. If both
   * name a check, its exemption applies.
   */
  without?: string[]
  /** Limits that differ from the standard ones, such as `outageMs`. A target file may override them. */
  limits?: Record<string, ScenarioLimit>
  /** A scenario that takes longer is inconclusive. Default: 10 minutes, or 30 on Expressway. */
  timeout?: Duration
  /** Capabilities that it uses if the target has them. */
  uses?: Need[]
  /** False leaves out the workload and its checks. Only for Expressway, whose workload changes the configuration. */
  workload?: boolean
  /** The ids of the requirements that it proves. */
  covers?: string[]
  /** The errors that it is expected to cause in the logs. Default: those that its disruption explains. */
  expectedLines?: ExpectedLine[]
  /** State that it changes on purpose and does not restore. */
  changes?: MayDiffer[]
}

/** What `scenario()` returns for one product. */
export interface ProductDefinition extends Pick<ScenarioDefinition, 'body'> {
  options: ProductOptions
}

/** What a product supplies for its own scenarios. `Given` holds its actions and assertions. */
export interface OwnScenarios<Given> {
  timeout: Duration
  /** the checks of what clients keep open across a fault; a destroyed cluster cannot pass them */
  heldChecks: string[]
  /** the checks that `workload: false` leaves out; absent if faults are always tested under load */
  workloadChecks?: string[]
  driverOf(given: Given, facts: DisruptionFacts): ClusterDriver
  /**
   * Adds the default checks, limits and needs. `standard` is what a scenario for any cluster gets for the same
   * disruption; a procedure has none.
   */
  complete(
    scenario: Omit<Scenario, 'body'> & { body(given: Given): Promise<void> },
    standard: Scenario | undefined,
    options: { workload: boolean },
  ): Scenario
}
