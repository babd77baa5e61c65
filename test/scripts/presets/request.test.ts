// The command line selects cases, parts, a version and an image, and a mistake gets an exact message.
import { expect, test } from 'vitest'
import { caseNames } from '../../../scripts/presets/cases.ts'
import { requestFrom } from '../../../scripts/presets/request.ts'

test('without words, all cases run on the newest version', () => {
  const cases = caseNames().map(name => ({ name, version: 'newest' }))
  expect(requestFrom([])).toMatchObject({ cases, parts: [], image: undefined })
})

test('options may stand between the parts', () => {
  expect(requestFrom('postgres health --version oldest partition --image postgres:12'.split(' '))).toMatchObject({
    cases: [{ name: 'postgres', version: 'oldest' }],
    parts: ['health', 'partition'],
    image: 'postgres:12',
  })
})

test.for([
  ['redis --version 8', 'The versions are: oldest, newest'],
  ['redis helth', 'The parts of redis are: image, power-loss, partition, health'],
  ['--image redis:8', '--image needs a case and a name, as in: postgres --image postgres:18'],
  ['redis --image=', '--image needs a case and a name, as in: postgres --image postgres:18'],
  ['keepalived --image mine', 'keepalived takes no --image: keepalived has no official image'],
  ['redis --oldest', expect.stringContaining("Unknown option '--oldest'")],
] as [string, unknown][])('%s is refused', ([line, mistake]) => {
  expect(requestFrom(line.split(' '))).toEqual({ mistake })
})
