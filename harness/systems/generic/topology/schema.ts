// Completes a target whose services each have their own primary.
import type { GenericTarget } from '../target.ts'

/** Whatever asks for the primary without naming a service gets that of the first. */
export function withFirstService(target: GenericTarget): GenericTarget {
  const [first] = Object.values(target.services ?? {})
  return first ? { ...target, onNodes: { holds: first.isPrimary, ...target.onNodes } } : target
}
