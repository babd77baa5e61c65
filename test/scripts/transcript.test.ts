// The output in the manual may differ from a real one only in its times and nodes.
import { expect, test } from 'vitest'
import { linesNotIn } from '../../scripts/transcript.ts'

const printed = '   5.2 s  injected: kill keepalived on web-1\nPASSED: 7 checks passed, 11 not checked (data loss)'

test('times, nodes and gaps may differ', () => {
  const shown = ['  6.0 s  injected: kill keepalived on web-2', '  …', '', 'PASSED: 7 checks passed, … (data loss)']
  expect(linesNotIn(printed, shown)).toEqual([])
})

test('counts and words may not', () => {
  const shown = ['PASSED: 8 checks passed', 'healed: kill keepalived on web-1']
  expect(linesNotIn(printed, shown)).toEqual(shown)
})
