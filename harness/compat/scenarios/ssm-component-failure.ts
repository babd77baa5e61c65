// The released builder `componentFailure()`: its checks and limits, around the steps of `failComponent()`.
import type { ExpectedLine } from '../../logs.ts'
import type { Need } from '../../target/needs.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { convergence, writeOutage } from '../../systems/ssm/limits.ts'
import { ssmScenario, underLoad, type SsmScenario } from './ssm.ts'
import { failComponent, type FailingComponent } from '../../systems/ssm/steps/fail-component.ts'

export interface ComponentFailure extends Omit<FailingComponent, 'recoversSlowly'> {
  title: string
  outage: ScenarioLimit
  /** The limit for a write stall, if it differs from that of a normal failover. */
  stall?: ScenarioLimit
  /** What the fault needs besides a root shell. */
  needs?: Need[]
  /** The limit for becoming healthy after the heal, if it differs from that after a reboot. */
  converges?: ScenarioLimit
  /** @deprecated Use `selfHeals`. */
  mends?: true
  /** Some writes may be refused while others succeed, until the standby takes over. */
  refuses?: true
  /** The errors that the fault is expected to cause in the logs. */
  expectedLines?: ExpectedLine[]
  /** The console and the page may disagree: the console shows only replication, the page also cluster membership. */
  viewsMayDiffer?: true
}

/**
 * Builds a scenario in which one component of the active server dies, hangs or fails.
 *
 * @deprecated Use `scenario()` with `system`, and call `failComponent()` in its body.
 */
export function componentFailure(
  id: `ssm/${string}`,
  {
    title,
    fault,
    lasts,
    outage,
    stall = writeOutage,
    needs = [],
    converges = convergence,
    mends,
    selfHeals = mends,
    forgets,
    refuses,
    twiceBy,
    expectedLines,
    viewsMayDiffer,
  }: ComponentFailure,
): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      long: true,
      covers: [],
      checks: [
        ...underLoad,
        'outage-shorter-than-bound',
        ...(viewsMayDiffer ? [] : ['views-agree']),
        'no-automatic-failback',
        'cluster-converges',
        ...(refuses ? [] : ['no-write-refused-in-service']),
      ],
      limits: { outageMs: outage, convergenceMs: converges, writeStallMs: stall },
      limit: twiceBy || forgets ? '8min' : '5min',
      needs: ['workload', 'recorder', 'root-shell', ...needs],
      ...(expectedLines ? { expectedLines } : {}),
    },
    ssm => failComponent(ssm, { fault, lasts, selfHeals, forgets, twiceBy, recoversSlowly: converges !== convergence }),
  )
}
