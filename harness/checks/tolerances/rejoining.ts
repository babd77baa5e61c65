// What the phases accept after a heal, although the cluster may already look healthy.
import { lateFencingMs } from '../../leases/limits.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { downMs, noticeMs, stableMs } from '../analysis/health.ts'

export const lateFencing: Tolerance = {
  name: 'fencing-after-heal',
  allows:
    `one fencing of a node up to ${sayMs(lateFencingMs)} after the heal, unless its recovery had lasted ` +
    `${sayMs(stableMs)}; in the first ${sayMs(noticeMs)} even then, unless the fault was a power loss`,
  reason: 'A cluster may decide to fence a node just before the heal, or when it notices that the node is back.',
}

export const restartToRejoin: Tolerance = {
  name: 'restart-to-rejoin',
  allows: `one restart of a returning node, if it begins within ${sayMs(noticeMs)} of the heal or of the end of its boot`,
  reason:
    'A node may look healthy until it notices that its state is stale. `limits.convergence` includes the restart.',
}

export const briefEndpointFailure: Tolerance = {
  name: 'brief-endpoint-failure',
  allows: `an endpoint of the recovered cluster that fails for less than ${sayMs(downMs)} at a time`,
  reason: 'A few lost packets are not a relapse. The checks of availability judge each failed request.',
}
