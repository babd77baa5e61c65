// No record is duplicated. It applies only if the target file guarantees it: a queue may deliver twice.
import type { Check } from '../../../check.ts'
import { always } from '../../../checks/rules.ts'
import { readers, judgeLists } from './records.ts'

export const noRecordStoredTwice: Check = {
  name: 'no-record-stored-twice',
  title: 'No duplicate records',
  topic: 'duplicate records',
  judges: always,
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
