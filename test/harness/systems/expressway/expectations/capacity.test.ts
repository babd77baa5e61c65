// A reported capacity is judged by the table for its version, and is not checked without one.
import { expect, test } from 'vitest'
import { expectCapacity } from '../../../../../harness/systems/expressway/expectations/capacity.ts'
import { stepsOf } from '../../../../steps-of.ts'
import { consoleWith } from '../facts/peer.ts'

const block = (name: string, lines: string): string => `*s ${name}: /\n${lines}\n*s/end\nOK\n`

test.for([
  ['X14.0.1', 'Medium', 4, 'pass: 10000 registrations and 800 calls; the table has 10000 and 800'],
  ['X14.0.1', 'MEDIUM', 6, 'fail: 15000 registrations and 1200 calls; the table has 10000 and 800'],
  ['X15.0', 'Medium', 5, 'not checked: Haywire has no figure for the registrations of Medium peers with X15.0'],
  ['X14.0.1', 'Huge', 4, expect.stringMatching(/^unknown: .*"Huge", which is none of Small, Medium, Large, CE1200/)],
] as const)('six peers with %s, of size %s, that report %i times one', async ([version, size, times, step]) => {
  const limits = `    Registrations: ${2500 * times}\n    Calls: ${200 * times}`
  const console = consoleWith({
    'xStatus SystemUnit': block('SystemUnit', `  Software:\n    Version: "${version}"`),
    'xStatus Hardware': block('Hardware', `  VMSize: "${size}"\n  Limits:\n${limits}`),
  })
  const peers = Array<never>(6).fill('mil-exwc1' as never)
  const steps = await stepsOf(story => expectCapacity({ console, story } as never, { rows: [], peers }))
  expect(steps[0]).toEqual(step)
})
