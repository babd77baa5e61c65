// A capability is something that a scenario may need from a target. A remedy says how a user adds it.
import type { Target, TargetNode } from '../../target/target.ts'

export interface Capability<T extends Target = Target> {
  has(target: T): boolean
  /** completes the sentence `the target lab has no …`; default: the capability's id */
  called?: string | ((target: Target) => string)
  /** absent if only a twin can have it, or if a general remedy provides it */
  remedy?: Remedy<T> | undefined
}

/** What a user can add to the target file. */
export interface Remedy<T extends Target = Target> {
  /** what to add, with its key in the target file */
  name: string
  /** returns the target with the addition */
  apply(target: T): T
}

export function withNodes<T extends Target>(target: T, count: number): T {
  const { nodes } = target
  const more = Array.from({ length: count - nodes.length }, (_, index) => ({
    ...(nodes.at(-1) as TargetNode),
    name: `node-${nodes.length + index + 1}`,
  }))
  return { ...target, nodes: [...nodes, ...more] }
}

export function withAddress<T extends Target>(target: T, network: string): T {
  return {
    ...target,
    nodes: target.nodes.map(node => ({ ...node, addresses: { ...node.addresses, [network]: '' } })),
  }
}
