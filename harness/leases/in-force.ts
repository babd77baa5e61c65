// Some faults are undone only on paper until something else is done: a setting that was put back is in force after a
// restart. A scenario does that itself; where it was cut off, it is done for it.
import type { Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Fault, FaultKind } from '../fault.ts'
import { limited } from '../time/deadline.ts'
import { faultLimitMs } from './limits.ts'

/** Once all of these are undone. Says what could not be done, with how to do it by hand. */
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
        `${fault.title}: it was undone, and may not be in force: ${messageOf(error)}\n  by hand: ${kind.undo(fault.parameters, fault.node, '')}`,
      )
    }
  }
  return left
}
