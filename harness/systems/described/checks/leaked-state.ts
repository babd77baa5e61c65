// The state that must not leak on a generic cluster's nodes. An address may move from one node to another.
import type { ScenarioView } from '../../../check.ts'
import { listOf, type LeakedStateFacts } from '../../../checks/nothing-left-behind.ts'
import { auditsOf, type RecordedNodeState } from '../../../checks/analysis/node-state.ts'

export const leakedState: LeakedStateFacts = {
  statement:
    "Each node's firewall, addresses, routes, enabled services, clock, power, processes and free disk space are as before, " +
    'and Haywire left nothing behind.',
  moves: { addresses: movedIn, unsaid: '' },
  sections: {},
}

/** Moved means gone from one node for each node that has it now: an address that a second node gained has not moved. */
function movedIn(view: ScenarioView): string[] {
  const audits = auditsOf(view)
  const addresses = (audit: RecordedNodeState | undefined): string[] => listOf(audit?.fields.addresses) ?? []
  return [...new Set(audits.flatMap(({ before }) => addresses(before)))].filter(address => {
    const lost = audits.filter(
      ({ before, after }) => addresses(before).includes(address) && !addresses(after).includes(address),
    )
    const gained = audits.filter(
      ({ before, after }) => !addresses(before).includes(address) && addresses(after).includes(address),
    )
    return lost.length > 0 && lost.length === gained.length
  })
}
