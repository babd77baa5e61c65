// Finds, without changing anything, the faults that would harm a node, so that their scenarios can be skipped.
import { AccessError, type Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Fault } from '../fault.ts'
import type { Hazard, Target } from '../target.ts'
import { hasFirewall } from './cut/ports.ts'
import { whyNotIsolate } from './cut/survey.ts'
import { whyNotTakeMemory } from './less-memory.ts'
import type { NodeAccess } from './on-node.ts'
import { whyNotThrottle } from './real-time.ts'

type WhyNot = (node: string, context: NodeAccess) => Promise<string | undefined>

/** Each of these faults asks again before it is injected. */
export async function hazardsOn(node: string, access: Access, signal: AbortSignal): Promise<Hazard[]> {
  const questions: [string[], WhyNot][] = [
    // Otherwise partitions are made at the switch, and are healed from there.
    [[...(hasFirewall(access.target) ? ['isolate', 'blips'] : []), 'link-down'], whyNotIsolate],
    [['less-memory'], whyNotTakeMemory],
    [['less-processor'], whyNotThrottle],
  ]
  const hazards: Hazard[] = []
  for (const [faults, whyNot] of questions) {
    const why = await whyNot(node, { access, signal }).catch((error: unknown) => {
      if (error instanceof AccessError) throw error
      return messageOf(error)
    })
    signal.throwIfAborted()
    if (why !== undefined) hazards.push({ faults, why })
  }
  return hazards
}

/** Why the fault must not be injected on any node of the target; undefined if it may. */
export function hazardOf({ kind, parameters }: Fault, { hazards = [] }: Target): string | undefined {
  // A partition from single peers lets all other traffic pass.
  if (kind === 'isolate' && 'peers' in (parameters as object)) return undefined
  return hazards.find(({ faults }) => faults.includes(kind))?.why
}
