// Records are listed in write order. It applies only if the target file guarantees it: a set has no order.
import type { Check } from '../../../check.ts'
import type { Ledger, Operation } from '../../../checks/analysis/ledger.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { always } from '../../../checks/rules.ts'
import { type List, contentReaders, judgeLists } from './records.ts'

export const recordsKeepTheirOrder: Check = {
  name: 'records-keep-their-order',
  title: 'Records keep their order',
  topic: 'record order',
  judges: always,
  statement: 'A record that was acknowledged before another one was sent is listed before it.',
  bounds: [],
  needs: ['workload', 'content', 'stored-in-order'],
  applies: () => false,
  judge: view =>
    judgeLists(
      view,
      {
        expected: 'the records in the order of their writes',
        wanted: contentReaders(view),
        canJudge: ({ contents = [] }) => contents.length > 1,
      },
      firstOutOfOrder,
    ),
}

/** Writes that overlapped, or that had no clear answer, may be in any order. A second copy has no place of its own. */
function firstOutOfOrder({ made }: Ledger, { contents = [] }: List): string | undefined {
  let sentLast: Operation | undefined
  for (const name of new Set(contents.map(([name]) => name))) {
    const write = made.get(name)?.acknowledged[0]
    if (!write) continue
    if (sentLast && write.completed < sentLast.invoked) {
      const later = `${String(sentLast.value)} (sent ${atTime(sentLast.invoked)})`
      return `${later} comes before ${name} (acknowledged ${atTime(write.completed)})`
    }
    if (!sentLast || write.invoked > sentLast.invoked) sentLast = write
  }
  return undefined
}
