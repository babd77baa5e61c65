// What `haywire try` lists for outputs that are long, nested, or have line breaks in a value.
import { expect, test } from 'vitest'
import { describeResult } from '../../../app/cli/try/print.ts'
import { listingOf } from '../../../app/cli/try/values.ts'

const listed = text => listingOf({ command: 'x' }, { output: { text } }, {})

test("a node's own field is offered although its peer's has the same label", () => {
  expect(listed('r0 role:Primary\n  bob role:Secondary').values.map(({ check }) => check)).toEqual([
    '{ command: x, field: r0 role, equals: Primary }',
    '{ command: x, field: [ bob, role ], equals: Secondary }',
  ])
})

test('no line of a value is printed at the margin', () => {
  const listing = listed(JSON.stringify({ why: 'it said:\nYES\n::error::full' }))
  expect(describeResult({ answer: 'no', notes: [], outputs: [], pages: [], ...listing }).split('\n')).toEqual([
    'values, each with its check',
    '  $.why: it said: YES ::error::full',
    "      { command: x, json: $.why, equals: 'it said: YES ::error::full' }",
    'NO',
  ])
})

test('the time to list sections grows linearly', () => {
  const cpuFor = length => {
    const text = Array.from({ length }, (_, index) => `Brick n${index}:/srv\nStatus: Connected\n`).join('\n')
    const before = process.threadCpuUsage()
    expect(listed(text).values.length).toBeGreaterThan(0)
    return process.threadCpuUsage(before).user
  }
  // A quadratic time would grow 100 times.
  expect(cpuFor(3000) / Math.max(cpuFor(300), 5000)).toBeLessThan(30)
})
