// The edit of the target file that closes each gap in the evidence. An inconclusive check ends with it.
import type { Check, Gap } from '../../../check.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { displayId } from '../../../history/stored-ids.ts'
import { cutAtWord } from '../../../text/gist.ts'

/** Each names its key in full. `check` is the id of the inconclusive check, as users write it. */
export const edits: Record<Gap, (check: string) => string> = {
  occasion: check => `If your cluster is meant to work that way, add \`notApplicable: { ${check}: REASON }\``,
  failover: () => 'If it has no automatic failover, add `notApplicable: { primary-takes-over: REASON }`',
  endpoint: () => 'Add an entry to `endpoints` that the other nodes serve',
  instance: () => 'Make `endpoints.NAME.instancePattern` match a text that every good answer has',
  'date-header': check => `If the service sends none, add \`notApplicable: { ${check}: REASON }\``,
  'kept-connection': () => 'If the server keeps no connection open, remove `connections-survive` from `guarantees`',
  watch: () => 'Raise `limits.recoveryWatch`',
  'write-rate': () => 'Raise `workload.perSecond`, or lower `limits.minWriteRate` if writes cannot be faster',
  acknowledgement: () => 'Make `clientCommands.write` exit 0 once the cluster has stored the record',
  'next-node': () =>
    'Make `clientCommands.write` try another node if it cannot connect. If it does, a shard has refused',
  content: () => "Make `clientCommands.readContent` print a line with each record's name, a space and its content",
  log: () => 'Make `onNodes.logs` name only logs that the nodes have, and that root can read',
  'shown-primary': () => "Make `checks.NAME.primary` find the primary's name; `haywire try` shows what it reads",
}

/** A summary shows three rows of a reason, and the edit must be among them. */
const shortCharacters = 220

/** A scenario that ended early, or had no fault, leaves gaps that no edit would close. */
export function namingEdits(check: Check): Check {
  return {
    ...check,
    judge(view) {
      const { gaps = [], ...verdict } = check.judge(view)
      if (verdict.verdict !== 'unknown' || view.end?.error !== undefined || faultsOf(view).length === 0) return verdict
      const named = [...new Set(gaps)].map(gap => edits[gap](displayId('check', check.name)))
      if (named.length === 0) return verdict
      const { why, short = why } = verdict
      const brief = `${cutAtWord(short, shortCharacters)}. ${named[0]}`
      const full = [why, ...named].join('. ')
      return { ...verdict, why: full, ...(brief !== full && { short: brief }) }
    },
  }
}
