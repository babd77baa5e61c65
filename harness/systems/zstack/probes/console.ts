// Samples `zsha status` on a node every few seconds.
import type { Access } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { attemptToRead, Unreadable } from '../../../unreadable.ts'
import { askConsole, type ZshaWord } from '../access/console.ts'
import type { StatusCommand } from '../access/printed-status.ts'

const periodMs = 5000
/** A shorter interval while the node is unreachable, to notice its return quickly. */
const whileFailingMs = 1000

export interface ConsoleSample extends ZshaWord {
  /** These fields are empty, and say nothing about the cluster. */
  without?: Partial<Record<'services' | 'alive' | 'hostIo', 'unreadable' | 'not checked'>>
}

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
        return sampleOf(word)
      } catch (error) {
        // Some versions have no `status-conf` and print something else.
        if (error instanceof Unreadable && !known) command = 'zsha status'
        throw error
      }
    },
    sampling,
    whileFailingMs,
  )
}

/** What is readable. Throws `Unreadable` without the VM's node, on which every check depends. */
export function sampleOf(word: ZshaWord): ConsoleSample {
  const without: ConsoleSample['without'] = {}
  const read = <Field extends keyof typeof without>(field: Field): ZshaWord[Field] | null => {
    const value = attemptToRead(() => word[field])
    if (!(value instanceof Unreadable)) return value
    without[field] = value.isLeftOut ? 'not checked' : 'unreadable'
    return null
  }
  const { runsOn, configuration } = word
  const sample = { runsOn, services: read('services') ?? [], alive: read('alive'), hostIo: read('hostIo') }
  return { ...sample, ...(configuration && { configuration }), ...(Object.keys(without).length > 0 && { without }) }
}
