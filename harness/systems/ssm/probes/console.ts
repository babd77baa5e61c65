// What a node's own console says of the cluster, every few seconds.
import type { Access } from '../../../access.ts'
import { parseHaStatus } from '../parse/ha-status.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'

const periodMs = 5000
/** A node that comes back is heard soon, in ms. */
const whileFailingMs = 1000
/** The console answers within 3 s while its peer is silent; one that takes longer than this hangs. */
const limitMs = 8000

export function watchConsole(access: Access, node: string, sampling: Sampling): void {
  sampleEvery(
    periodMs,
    { probe: 'console', node },
    async signal => {
      const { stdout, stderr } = await access.console(node).run('ha_status', { signal, timeoutMs: limitMs })
      return parseHaStatus(stdout + stderr)
    },
    sampling,
    whileFailingMs,
  )
}
