// Wrong licence usage shows in SSM's table, and a product's report does not.
import { expect, test } from 'vitest'
import { licenceRows, usageResult } from '../../../../../../harness/systems/ssm/expectations/licensing/usage.ts'

const rows = (counts: number[]) => counts.map(inUse => ({ license: 'DNA', purchased: 10, inUse }))

test.each([
  ['equal counts', [3], 3, [3], undefined],
  ['another virtual account', [1, 3], 3, [1, 3], undefined],
  ['a report between the requests', [3], 4, [5], undefined],
  ['an API that counts twice', [6], 3, [6], 'DNA: 3 in use on the page, 6 in the API'],
  ['an API that has lost the licence', [], 3, [], 'DNA: 3 in use on the page, none in the API'],
])('%s', (_, before, page, after, expected) => {
  expect(usageResult(rows(before), rows([page]), rows(after)).contradiction).toBe(expected)
})

test('lost usage changes the facts, and another count does not', () => {
  const used = ['DNA 10', 'DNA is in use']
  expect([3, 4, 0].map(count => licenceRows(rows([count])))).toEqual([used, used, ['DNA 10']])
})
