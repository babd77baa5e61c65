// Decides whether a fault explains why a peer dropped a call or a registration.
import type { ScenarioView } from '../../../check.ts'
import { windowsOf } from '../../../checks/analysis/phases.ts'

/**
 * Whether the peer was healthy or recovered throughout this period. A client notices a drop only with its next request,
 * so the period begins at its last successful one.
 */
export function isUntouched(view: ScenarioView, node: string, from: number, to = from): boolean {
  return !windowsOf(view, ['faulted', 'failed-over', 'rejoining'], node).some(one => one.from <= to && from <= one.to)
}
