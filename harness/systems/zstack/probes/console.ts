// Samples `zsha status` on a node every few seconds.
import type { Access } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { NotUnderstood } from '../../transcripts/transcript.ts'
import { askConsole } from '../access/console.ts'
import type { StatusCommand } from '../access/printed-status.ts'

const periodMs = 5000
/** A shorter interval while the node is unreachable, to notice its return quickly. */
const whileFailingMs = 1000

export function watchConsole(access: Access, node: string, sampling: Sampling): void {
  let command: StatusCommand = 'zsha status-conf'
  let known = false
  sampleEvery(
    periodMs,
    { probe: 'console', node },
    async signal => {
      try {
        const word = await askConsole(access, node, signal, command)
        known ||= word.configuration !== undefined
        return word
      } catch (error) {
        // Some versions have no `status-conf` and print something else.
        if (error instanceof NotUnderstood && !known) command = 'zsha status'
        throw error
      }
    },
    sampling,
    whileFailingMs,
  )
}
