// Whether a pattern takes one entry of a list on purpose.
import { expect, test } from 'vitest'
import { needsSeveral } from '../../../harness/sources/primary-names.ts'

test.for([
  [String.raw`Promoted: \[ (\S+) \w`, 0, true],
  [String.raw`Set: db[\s\S]*?Promoted: \[ (\S+)`, 0, false],
  [String.raw`Set: db[\s\S]*?Promoted: \[ (\S+)`, 2000, false],
] as const)('%s, with %i characters after the heading: %s', ([pattern, distance, expected]) => {
  const text = `Set: db\n${'-'.repeat(distance)}\nPromoted: [ n1 n2 ]`
  expect(needsSeveral(pattern, text, text.indexOf('n1'), ['n1', 'n2'])).toBe(expected)
})
