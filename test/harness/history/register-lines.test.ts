// The fast reader gives what JSON.parse gives, and leaves every other line to it.
import { expect, test } from 'vitest'
import { registerLineReader } from '../../../harness/history/register-lines.ts'

const usual =
  '{"t":90134.887,"type":"op","id":102,"client":"registers","key":"1","node":"etcd-2","f":"get",' +
  '"phase":"ok","value":"v41","tookMs":3}'
const read = registerLineReader()

test.each([
  ['', ''],
  ['"v41"', 'null'],
  ['"node":"etcd-2",', ''],
  ['"get"', '"final-get"'],
  ['90134.887', '0.001'],
])('a line with %j as %j is read', (from, to) => {
  const line = usual.replace(from, to)
  expect(read(line)).toEqual(JSON.parse(line))
})

test.each([
  ['"v41"', String.raw`"\u0076"`],
  ['"ok"', '"info"'],
  ['102', '0102'],
  ['3}', '3'],
  ['3}', '3}{'],
  ['3}', '3,"error":"late"}'],
])('a line with %j as %j is not', (from, to) => {
  expect(read(usual.replace(from, to))).toBeUndefined()
})
