// A tolerance that no check applies any more is still listed, and still explained in the reports of stored runs.
import { expect, test } from 'vitest'
import { listCommand } from '../../../app/cli/list.ts'
import { retiredTolerances } from '../../../harness/history/retired-tolerances.ts'
import { countedScope } from '../../../reports/verdict/scope.ts'
import { ran } from '../../reports/verdict/commands.ts'

test('`list --json` has each once, marked as retired', async () => {
  const { tolerances } = JSON.parse((await ran(listCommand(), '--json')).stdout)
  for (const { name } of retiredTolerances)
    expect(tolerances.filter(one => one.name === name)).toMatchObject([{ name, retired: true, checks: [] }])
  expect(tolerances.filter(({ retired }) => retired)).toHaveLength(retiredTolerances.length)
  expect(tolerances).toContainEqual(expect.objectContaining({ name: 'time-to-give-up', displayId: 'demotion-delay' }))
})

test('the scope of a stored verdict says what it allowed', () => {
  const verdict = { check: 'reads', verdict: 'pass', reason: '', tolerances: ['warming-up'] }
  expect(countedScope([verdict], []).tolerances).toEqual([
    {
      check: 'reads',
      name: 'warming-up',
      allows: 'answers that all take longer than 900 ms, for up to 10 s in a row',
      reason: 'A server that has just started is slow at first.',
    },
  ])
})
