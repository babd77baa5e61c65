// A plan prints a script once, and hides no difference.
import { expect, test } from 'vitest'
import { shownOnce, type ShownScripts } from '../../../app/catalogue/shown-once.ts'

const first = 'on a: filter\ndrop 192.0.2.2, 192.0.2.3'

test.each([
  ['on b: filter\ndrop 192.0.2.2, 192.0.2.3', 'any/one', 'on b: filter … (as above)'],
  ['on b: filter\ndrop 192.0.2.1', 'any/one', 'on b: filter … (as above, but with 192.0.2.1)'],
  [first, 'any/two', 'on a: filter … (as in any/one)'],
  ['on b: filter\naccept 192.0.2.1', 'any/one', 'on b: filter\naccept 192.0.2.1'],
])('%j in %s', (command, place, shown) => {
  const scripts: ShownScripts = new Map()
  expect([shownOnce(first, 'any/one', scripts), shownOnce(command, place, scripts)]).toEqual([first, shown])
})
