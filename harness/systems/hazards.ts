// Finds, without changing anything, the faults that would harm a node, so that their scenarios can be skipped.
import { AccessError, type Access } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Fault, WhyNot } from '../fault.ts'
import type { Hazard, Target } from '../target/target.ts'
import generalFaults from '../faults/index.ts'
import { faultKinds, systemOf } from './index.ts'

/** Each of these faults asks again before it is injected. */
export async function hazardsOn(node: string, access: Access, signal: AbortSignal): Promise<Hazard[]> {
  const { target } = access
  const questions = new Map<WhyNot, string[]>()
  for (const kind of [...generalFaults, ...systemOf(target).faults])
    for (const whyNot of kind.hazards?.(target) ?? [])
      questions.set(whyNot, [...(questions.get(whyNot) ?? []), kind.name])
  const hazards: Hazard[] = []
  for (const [whyNot, faults] of questions) {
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
  if (faultKinds[kind]?.avoidsHazards?.(parameters)) return undefined
  return hazards.find(({ faults }) => faults.includes(kind))?.why
}
