// Finds, without changing anything, the faults that would harm a node, so that their scenarios can be skipped.
import { AccessError, type Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Fault } from '../fault.ts'
import type { Hazard, Target } from '../target/target.ts'
import { requireBonds } from './network/bonds.ts'
import { hasFirewall } from './network/partition/ports.ts'
import { whyNotIsolate } from './network/partition/survey.ts'
import { whyNotFill } from './disk/disk-full.ts'
import { requireDelayable } from './disk/disk-latency.ts'
import { inspectKdump } from './node/kdump.ts'
import { whyNotTakeMemory } from './node/limit-memory.ts'
import { isInContainers, requireOwnKernel } from './own-kernel.ts'
import { whyNotThrottle } from './node/real-time.ts'

/** Resolves with the reason against these faults, or rejects with it. */
type WhyNot = (node: string, context: { access: Access; signal: AbortSignal }) => Promise<string | void>
type Question = [faults: string[], whyNot: WhyNot]

const kernelFaults = ['kernel-crash', 'bond-link-down', 'bond-down', 'clock-jump', 'disk-latency']

const ofKernel: Question[] = [
  [kernelFaults, async (node, context) => void (await requireOwnKernel(node, context))],
  [['bond-link-down', 'bond-down'], async (node, context) => void (await requireBonds(node, context))],
  [['bond-down'], async (node, context) => void (await requireBonds(node, context, { exceptSsh: true }))],
  [['bond-down'], whyNotIsolate],
  [['kernel-crash'], async (node, context) => void (await inspectKdump(node, context))],
  [['disk-latency'], requireDelayable],
]

/** Each of these faults asks again before it is injected. */
export async function hazardsOn(node: string, access: Access, signal: AbortSignal): Promise<Hazard[]> {
  const questions: Question[] = [
    // Otherwise partitions are made at the switch, and are healed from there.
    [[...(hasFirewall(access.target) ? ['isolate', 'blips'] : []), 'link-down'], whyNotIsolate],
    [['less-memory'], whyNotTakeMemory],
    [['less-processor'], whyNotThrottle],
    [['disk-full'], whyNotFill],
    // The need `own-kernel` skips them there.
    ...(isInContainers(access.target) ? [] : ofKernel),
  ]
  const hazards: Hazard[] = []
  for (const [faults, whyNot] of questions) {
    if (hazards.some(known => faults.every(fault => known.faults.includes(fault)))) continue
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
