// Polls `ha_status` on a node's console.
import type { Access } from '../../../access.ts'
import { SsmConsole } from '../access/console.ts'
import { marked } from '../facts/values.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'

const periodMs = 5000
/** Poll faster after a failure, to notice quickly when the node returns. */
const whileFailingMs = 1000
/** The console answers within 3 s even if its peer is unreachable. After this long it counts as hung. */
const limitMs = 8000

export function watchConsole(access: Access, node: string, sampling: Sampling): void {
  sampleEvery(
    periodMs,
    { probe: 'console', node },
    async signal => marked((await new SsmConsole(access).haStatus(node, signal, limitMs)).status),
    sampling,
    whileFailingMs,
  )
}
