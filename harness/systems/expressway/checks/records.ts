// What Expressway guarantees of its settings and calls, beyond that no setting is lost.
import type { Check } from '../../../check.ts'
import { contentIsIntact } from '../../../checks/content-is-intact.ts'
import { failedWritesWorkWhenRepeated } from '../../../checks/failed-writes-work-when-repeated.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { settings } from '../writes.ts'
import { callsGoOnOrAreReleased } from './calls-go-on-or-are-released.ts'
import { unlessOfTwoVersions } from './two-versions.ts'

export const recordChecks: Check[] = [
  unlessOfTwoVersions(contentIsIntact({ writes: settings, readers: nodesOf })),
  failedWritesWorkWhenRepeated(settings),
  callsGoOnOrAreReleased,
]
