// What any node may not keep. An address that was on one node before and is on another one after has moved, as it may.
import type { ScenarioView } from '../../../check.ts'
import { listOf, type LeakedStateFacts } from '../../../checks/nothing-left-behind.ts'
import { auditsOf, type RecordedNodeState } from '../../../checks/analysis/node-state.ts'

export const leakedState: LeakedStateFacts = {
  statement:
    'Firewall, addresses, routes, what a boot starts, clocks, power and processes of each node are as before, its disks have no less room, and nothing of ours is left.',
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
