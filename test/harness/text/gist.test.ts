// A failed command is quoted by the line that explains it.
import { expect, test } from 'vitest'
import { gistOf } from '../../../harness/text/gist.ts'

test.each([
  ['ERROR:  relation "hw" does not exist\nLINE 1: select k from hw\n     ^\n', 'ERROR:  relation "hw" does not exist'],
  ['Traceback (most recent call last):\n  File "a.py"\nKeyError: 7', 'KeyError: 7'],
  ['Error: no primary\n    at onError (a.js:1)\nNode.js v24', 'Error: no primary'],
  ['db-1 primary\r\ndb-2 offline\r\n+----+\r\n', 'db-2 offline'],
  ['standby '.repeat(9), 'standby standby standby standby …'],
  ['', ''],
])('%j', (output, gist) => {
  expect(gistOf(output, 38)).toBe(gist)
})
