// What ZStack guarantees of its zones, sessions and disks, beyond that no zone is lost.
import type { Check } from '../../../check.ts'
import { contentIsIntact } from '../../../checks/data/content-is-intact.ts'
import { failedWritesWorkWhenRepeated } from '../../../checks/availability/failed-writes-work-when-repeated.ts'
import { loginSurvives } from '../../../checks/availability/login-survives-or-ends.ts'
import { zones } from '../workload/writes.ts'
import { businessVmsKeepTheirDisks } from './vm-disks.ts'

export const recordChecks: Check[] = [
  contentIsIntact({ writes: zones, readers: () => ['api'] }),
  failedWritesWorkWhenRepeated(zones),
  // The platform looks up an unknown session in its database (AccountManagerImpl.java, zstackio/zstack).
  { ...loginSurvives, needs: ['workload'] },
  businessVmsKeepTheirDisks,
]
