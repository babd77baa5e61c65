// Measures the memory, disk space and processes that each node uses at the end of a run, for the trends of a soak.
import type { Access } from '../../harness/access.ts'
import { measureWear } from '../../harness/systems/shared/repeat-failure.ts'
import { hasRootShell, type Target } from '../../harness/target/target.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import type { NodeUsage } from '../../reports/run-file.ts'

/** It never rejects: a node that cannot be measured gets the reason. */
export function nodeUsageOf(target: Target, access: Access, signal: AbortSignal): Promise<NodeUsage[]> {
  return Promise.all(
    target.nodes.map(async node => {
      if (!hasRootShell(node)) return { node: node.name, error: 'the target has no root shell on it' }
      try {
        return { node: node.name, ...(await measureWear(access, node.name, signal)) }
      } catch (error) {
        return { node: node.name, error: messageOf(error) }
      }
    }),
  )
}
