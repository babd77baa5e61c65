// The released builder `componentFailure()`: its checks and limits, around the steps of `failComponent()`.
import type { Need } from '../../target/needs.ts'
import type { ChecksAndLimits } from '../released-names.ts'
import { recoveryGap } from '../../systems/zstack/limits.ts'
import { servedOtherwise, zstackScenario, type ZstackScenario } from './zstack.ts'
import { failComponent, type FailingComponent } from '../../systems/zstack/steps/fail-component.ts'

export interface ComponentFailure extends Pick<ChecksAndLimits, 'checks' | 'promises'>, FailingComponent {
  title: string
  /** What the fault needs from the target. Defaults to a root shell. */
  needs?: Need[]
}

/**
 * Builds a scenario in which one component of a node, or the whole node, fails for a while.
 *
 * @deprecated Use `scenario()` with `system`, and call `failComponent()` in its body.
 */
export function componentFailure(
  id: `zstack/${string}`,
  {
    title,
    rows = [],
    fault,
    hits,
    vm,
    afterAMove,
    leavesConsul,
    checks = [],
    promises,
    needs = ['root-shell'],
  }: ComponentFailure,
): ZstackScenario {
  return zstackScenario(
    id,
    {
      title,
      long: true,
      covers: rows,
      promises,
      checks: [...servedOtherwise, ...(vm === 'moves' ? ['gives-up-before-takeover'] : []), ...checks],
      ...(vm === 'stays' ? { limits: { outageMs: recoveryGap } } : {}),
      limit: '6min',
      needs,
    },
    zstack => failComponent(zstack, { rows, fault, hits, vm, afterAMove, leavesConsul }),
  )
}
