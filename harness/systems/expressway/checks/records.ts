// What Expressway guarantees of its settings and calls, beyond that no setting is lost.
import type { Check } from '../../../check.ts'
import { contentIsIntact } from '../../../checks/data/content-is-intact.ts'
import { failedWritesWorkWhenRepeated } from '../../../checks/availability/failed-writes-work-when-repeated.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { settings } from '../workload/writes.ts'
import { noStuckCalls } from './no-stuck-calls.ts'
import { unlessOfTwoVersions } from './two-versions.ts'

export const recordChecks: Check[] = [
  unlessOfTwoVersions(contentIsIntact({ writes: settings, readers: nodesOf })),
  failedWritesWorkWhenRepeated(settings),
  noStuckCalls,
]
