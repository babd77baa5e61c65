// The tolerance that ignores a console while only the databases of two peers are partitioned.
import type { Check } from '../../../check.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { consolesOf, isHalfApart } from './readings.ts'

const halfLink: Tolerance = {
  name: 'half-link',
  allows: 'a console’s view of its peers while a fault drops only one direction, or only the database port',
  reason: 'The console shows the gatekeepers, which may still be connected; the web UI shows the databases.',
}

export function withHalfLink(check: Check): Check {
  return withTolerance(check, halfLink, view =>
    consolesOf(view).some(({ readings }) =>
      readings.some(sample => sample.value && isHalfApart(view, nodesOf(view), sample)),
    ),
  )
}
