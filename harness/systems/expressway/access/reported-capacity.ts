// Reads the cluster capacity that a peer reports in `xStatus Hardware`, if it reports any.
import type { NodeLike } from '../../../cluster.ts'
import type { ExpresswayConsole } from './console.ts'
import { capacity, type Platform } from '../facts/machine.ts'

/** A part that is unreadable throws `Unreadable` when it is used. */
export function reportedCapacity(
  console: ExpresswayConsole,
  node: NodeLike,
  signal: AbortSignal,
): Promise<{ platform: Platform; registrations: number; calls: number }> {
  return console.facts(node, 'xStatus Hardware', capacity, signal)
}
