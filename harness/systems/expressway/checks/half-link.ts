// Names the tolerance of the checks that disregard a console while only the databases of two peers are partitioned.
import type { Check } from '../../../check.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { consolesOf, isHalfApart } from './readings.ts'

const halfLink: Tolerance = {
  name: 'half-link',
  allows: "whatever a console says of its peers while a fault drops only one direction, or only the databases' port",
  reason: 'A console reports on the gatekeepers, which may still hear each other, and a page on the databases.',
}

export function withHalfLink(check: Check): Check {
  return withTolerance(check, halfLink, view =>
    consolesOf(view).some(({ readings }) =>
      readings.some(sample => sample.value && isHalfApart(view, nodesOf(view), sample)),
    ),
  )
}
