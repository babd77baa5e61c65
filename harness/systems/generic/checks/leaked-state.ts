// The state that must not leak on a generic cluster's nodes. Addresses, routes and firewall rules may move.
import type { ScenarioView } from '../../../check.ts'
import { listOf, type LeakedStateFacts } from '../../../checks/recovery/no-leaked-state.ts'
import { auditsOf, type RecordedNodeState } from '../../../checks/analysis/node-state.ts'

export const leakedState: LeakedStateFacts = {
  statement:
    "Each node's firewall, addresses, routes, enabled and running services, clock, power, processes and free disk " +
    'space are as before, and Haywire left nothing behind.',
  moves: { addresses: movedIn, unsaid: 'the scenario ended before the cluster had recovered' },
  rulesMove: true,
  sections: {},
}

/**
 * Moved means gone from one node for each node that has it now: an address that a second node gained has not moved.
 * Undefined if an address may still be on its way, because the scenario did not wait for the cluster to recover.
 */
function movedIn(view: ScenarioView): string[] | undefined {
  const audits = auditsOf(view)
  const addresses = (audit: RecordedNodeState | undefined): string[] => listOf(audit?.fields.addresses) ?? []
  const onlyIn = (has: 'before' | 'after', lacks: 'before' | 'after', address: string): number =>
    audits.filter(audit => addresses(audit[has]).includes(address) && !addresses(audit[lacks]).includes(address)).length
  const changes = [...new Set(audits.flatMap(({ before }) => addresses(before)))].map(address => ({
    address,
    lost: onlyIn('before', 'after', address),
    gained: onlyIn('after', 'before', address),
  }))
  const isComplete = audits.every(({ after }) => after !== undefined)
  if (view.end?.error !== undefined && isComplete && changes.some(({ lost, gained }) => lost > gained)) return undefined
  return changes.flatMap(({ address, lost, gained }) => (lost > 0 && lost === gained ? address : []))
}
