// What the phases accept after a heal, although the cluster may already look healthy.
import { lateFencingMs } from '../../leases/limits.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { downMs, noticeMs, stableMs } from '../analysis/health.ts'

export const lateFencing: Tolerance = {
  name: 'fencing-after-heal',
  allows: `one fencing of a node that is still returning from its fault, up to ${sayMs(lateFencingMs)} after the heal`,
  reason:
    'A cluster may decide to fence a node just before the heal, or when it notices that the node is back. ' +
    `A node has returned once its recovery has lasted ${sayMs(stableMs)}. One that never lost power can look ` +
    `healthy before the cluster has noticed it, so it counts as returning for at least ${sayMs(noticeMs)}.`,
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
