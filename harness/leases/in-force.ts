// Runs the follow-up actions that some heals need, such as a restart after a setting was restored. A scenario normally
// does this itself, so this is for scenarios that were aborted.
import type { Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Fault, FaultKind } from '../fault.ts'
import { limited } from '../time/deadline.ts'
import { faultLimitMs } from './limits.ts'

/** Call it once all these faults are healed. Returns the actions that failed, with manual instructions. */
export async function putInForce(
  faults: Iterable<Fault>,
  { kinds, access }: { kinds: Readonly<Record<string, FaultKind>>; access: Access },
  act: (fault: Fault, signal: AbortSignal) => Promise<unknown>,
  signal?: AbortSignal,
): Promise<string[]> {
  const left: string[] = []
  for (const fault of new Map(Array.from(faults, fault => [`${fault.kind} ${fault.node}`, fault])).values()) {
    const kind = kinds[fault.kind]
    if (!kind?.afterwards) continue
    using limit = limited(faultLimitMs(access.target), signal)
    try {
      const next = await kind.afterwards(fault.node, { access, signal: limit.signal })
      if (next) await act(next, limit.signal)
    } catch (error) {
      left.push(
        `${fault.title}: it was undone, but that may not have taken effect: ${messageOf(error)}\n` +
          `  by hand: ${kind.undo(fault.parameters, fault.node, '')}`,
      )
    }
  }
  return left
}
