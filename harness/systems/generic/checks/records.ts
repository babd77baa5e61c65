// Optional checks of a generic cluster's records and logins, beyond data loss.
import type { Check, ScenarioView, Verdict } from '../../../check.ts'
import { contentIsIntact } from '../../../checks/data/content-is-intact.ts'
import { failedWritesWorkWhenRepeated } from '../../../checks/availability/failed-writes-work-when-repeated.ts'
import { loginSurvives, loginWorksOrEnds } from '../../../checks/availability/login-survives-or-ends.ts'
import { finalReads } from '../../../checks/analysis/final-reads.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { ledgerOf, type Ledger, type Operation } from '../../../checks/analysis/ledger.ts'
import { atTime, listed } from '../../../checks/analysis/say.ts'
import { readBackBy } from '../records.ts'
import { records } from '../writes.ts'

type List = Ledger['reads'][number]

/** These two apply only if the target file guarantees them: a queue may deliver twice, and a set has no order. */
const noRecordStoredTwice: Check = {
  name: 'no-record-stored-twice',
  title: 'No duplicate records',
  statement: 'No record is listed twice, wherever it is read in the end.',
  bounds: [],
  needs: ['workload', 'read-back', 'stored-once'],
  applies: () => false,
  judge: view =>
    judgeLists(view, { expected: 'each record once', wanted: readers(view), canJudge: () => true }, (_, { names }) => {
      const doubled = [...Map.groupBy(names, name => name)].filter(([, all]) => all.length > 1)
      const [first] = doubled
      return first && `${doubled.length} are listed more than once, such as ${first[0]} (${first[1].length} times)`
    }),
}

const recordsKeepTheirOrder: Check = {
  name: 'records-keep-their-order',
  title: 'Records keep their order',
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

export const recordChecks: Check[] = [
  { ...contentIsIntact({ writes: records, readers: contentReaders }), needs: ['workload', 'content'] },
  noRecordStoredTwice,
  recordsKeepTheirOrder,
  failedWritesWorkWhenRepeated(records),
  { ...loginWorksOrEnds, needs: ['login'] },
  { ...loginSurvives, needs: ['login', 'lasting-login'] },
]

/** Clients, and each node that was asked for its own copy. */
export function readers(view: ScenarioView): string[] {
  const { reads, unread } = ledgerOf(view, records)
  return [...new Set([readBackBy, ...[...reads, ...unread].flatMap(({ node }) => node ?? [])])]
}

/** Without the nodes that list only names, by `onNodes.read`. */
function contentReaders(view: ScenarioView): string[] {
  const plain = ledgerOf(view, records).reads.filter(({ contents }) => contents === undefined)
  return readers(view).filter(reader => reader === readBackBy || !plain.some(({ node }) => node === reader))
}

function judgeLists(
  view: ScenarioView,
  { expected, wanted, canJudge }: { expected: string; wanted: string[]; canJudge: (list: List) => boolean },
  wrongIn: (ledger: Ledger, list: List) => string | undefined,
): Verdict {
  const ledger = ledgerOf(view, records)
  const { surfaces: all, missing } = finalReads(ledger, records.thing, wanted)
  const surfaces = all.filter(({ surface }) => wanted.includes(surface))
  const broken: Finding[] = []
  for (const { surface, read } of surfaces) {
    const where = `through ${surface} ${atTime(read.completed)}`
    const wrong = wrongIn(ledger, read)
    if (wrong !== undefined) broken.push(finding(`expected ${expected}; ${where}, ${wrong}`, read.completed))
    if (read.names.length === 0 || !canJudge(read)) missing.push(finding(`too few records were read ${where}`))
  }
  return conclude({
    broken,
    missing: [...ledger.odd, ...missing],
    seen: () =>
      finding(
        `found ${expected} through ${listed(surfaces.map(({ surface }) => surface))}`,
        ...surfaces.map(({ read }) => read.completed),
      ),
  })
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
