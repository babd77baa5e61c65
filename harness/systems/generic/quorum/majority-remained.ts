// A loss of power that leaves a majority gives `no-primary-without-quorum` nothing to judge.
import type { Check } from '../../../check.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { minoritiesOf } from '../../../checks/analysis/minorities.ts'
import { bootProbe } from '../../../leases/boot.ts'

/** Reports the check as not checked then. A history without boot samples is older, and keeps its verdict `unknown`. */
export function unlessMajorityRemained(check: Check): Check {
  return {
    ...check,
    unwatched: view =>
      view.events.some(event => event.type === 'sample' && event.probe === bootProbe) &&
      minoritiesOf(view).length === 0 &&
      faultsOf(view).length > 0 &&
      faultsOf(view).every(({ effect }) => effect === 'off')
        ? 'a majority of the nodes remained'
        : undefined,
  }
}
