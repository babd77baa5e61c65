// After the recovery, members may have swapped roles, but neither a duplicate nor a stranger replaces one.
import { expect, test } from 'vitest'
import { namedCheck } from '../../../harness/sources/keys.ts'
import { Members } from '../../../harness/sources/members.ts'
import type { Answer } from '../../../harness/sources/note.ts'

const nodes = [1, 2, 3].map(n => ({ name: `db-${n}`, addresses: { public: `192.0.2.${n}` } }))

/** A name that ends in `*` is not selected. */
function listing(names: string): Answer[] {
  const rows = names.split(' ').map(name => ({ name: name.replace('*', ''), primary: name.endsWith('*'), state: 'up' }))
  return [{ answer: true, where: 'db-1', place: {}, output: { text: JSON.stringify(rows) } } as Answer]
}

test.for<[string, string, boolean | null, number?]>([
  ['db-1 db-2 db-3', 'db-3 db-1 db-2', true],
  ['db-2 db-3', 'db-1 db-3', true],
  ['slot_db_2 192.0.2.3:4711', 'slot_db_1 192.0.2.3:4712', true],
  ['left* right', 'left right*', true],
  ['db-1 db-2 db-3', 'db-1 db-2 db-2', false],
  ['db-1 db-2 db-3', 'db-1 db-2 db-30', false],
  ['db-1 db-2 db-3', 'db-1 db-2 db-30', false, 3],
  ['192.0.2.2 192.0.2.3', '192.0.2.2 192.0.2.0', false],
  ['left right', 'left other', null],
])('%s, and then %s: %s', ([before, after, answer, count]) => {
  const check = namedCheck.parse({ command: 'list', json: '$[?@.primary == false].state', equals: 'up', count })
  const members = new Members(nodes)
  members.remember(check, listing(before), 0)
  expect(members.required(check, listing(after), 1)).toMatchObject([{ answer }])
})
