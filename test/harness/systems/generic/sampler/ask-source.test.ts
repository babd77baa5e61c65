// Which questions about one node share a read of its page.
import { expect, test } from 'vitest'
import { askSource } from '../../../../../harness/systems/generic/sampler/ask-source.ts'
import { trioWith } from '../trio.ts'

const target = trioWith('endpoints: { web: "http://127.0.0.1/" }')

test.for([
  [{ expect: ['Active'] }, { expect: ['Online'] }, 1],
  [{ expect: ['Active'], absent: ['Standby'] }, { expect: ['Online'], absent: ['Failed'] }, 1],
  [{ expect: ['Active'] }, { expect: ['Online'], absent: ['Failed'] }, 2],
  [{ only: '^Role', absent: ['Standby'] }, { absent: ['Failed'] }, 2],
  [{ cell: { column: 'Role' }, equals: 'Active' }, { cell: { column: 'Severity' }, equals: 'Info' }, 2],
])('a read is shared only if both need the same further pages: %j and %j', async ([role, health, count]) => {
  const access = { target, readSource: async () => ({ shown: '', output: { text: '' } }) }
  const asking = { name: 'status', signal: new AbortController().signal, timeoutMs: 1000, reads: new Map() }
  await askSource(access, 'n1', { page: 'http://NODE/', ...role }, { ...asking, about: 'holds' })
  await askSource(access, 'n1', { page: 'http://NODE/', ...health }, { ...asking, about: 'whole' })
  expect(asking.reads.size).toBe(count)
})
