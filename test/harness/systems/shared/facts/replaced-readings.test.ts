import { expect, test } from 'vitest'
import { mistakesInReadings, replaced } from '../../../../../harness/systems/shared/facts/replaced-readings.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'
import { Unreadable } from '../../../../../harness/unreadable.ts'

const table = [{ name: 'status', node: 'a' }, { name: 'events' }] as never[]
const facts = [{ name: 'status.role', called: 'the role', values: ['master', 'slave'] }]

test.for([
  ['status.role', { field: 'Role' }, undefined],
  ['status', { command: 'show ha' }, undefined],
  ['events', { url: '/events', expect: 'Started' }, undefined],
  ['status.rol', { field: 'Role' }, 'is not read on this target; valid names: events, status, status.role'],
  ['status.role', {}, 'needs a selector such as `field`, or `means`, or a source'],
  ['status.role', { means: { primary: 'master' } }, 'has no value "primary"; the keys of `means` are: master, slave'],
  [
    'status.role',
    { field: 'Role', equals: 'master' },
    'gives a value that Haywire judges itself: use a selector and `means`, without conditions',
  ],
  [
    'status',
    { command: 'show ha', field: 'Role' },
    'only names the source; put selectors and `means` under status.role',
  ],
  ['events', { field: 'Event' }, 'needs one of `command`, `clientCommand`, `url` and `page`'],
  ['events', { command: 'events' }, "is read at the clients' endpoint, so use `clientCommand`, `url` or `page`"],
  ['events', { url: '/events', means: { a: 'b' } }, 'has no fixed values, so `means` does not apply'],
] as const)('%s: %j', ([name, own, mistake]) => {
  const target = { readings: { [name]: ownReading.parse(own) } } as never
  expect(mistakesInReadings(target, table, facts)).toEqual(mistake ? [[['readings', name], mistake]] : [])
})

test.for([
  [{ means: { none: 'no standby' } }, 0],
  [{ cell: { column: 'State' }, means: { streaming: 'in sync' } }, 0],
  [{ means: { streaming: 'Replication to slave', none: 'no standby' } }, 1],
] as const)('the items of a list need a selector: %j', ([own, mistakes]) => {
  const target = { readings: { 'status.states': ownReading.parse(own) } } as never
  const states = { name: 'status.states', called: 'the states', values: ['streaming', 'catchup'], isList: true }
  expect(mistakesInReadings(target, table, [states])).toHaveLength(mistakes)
})

test('a word has one meaning', () => {
  expect(ownReading.safeParse({ means: { master: 'up', slave: ['up'] } }).error?.issues).toMatchObject([
    { path: ['means'], message: 'gives "up" two meanings' },
  ])
})

test.for([
  [{ answer: true, value: '3 events' }, { facts: { value: '3 events' } }],
  [{ answer: true, value: '' }, { error: expect.any(Unreadable) }],
  [{ answer: null, problem: 'timed out', shown: '' }, { error: expect.any(Unreadable) }],
  [{ answer: false, problem: 'lacked "Started"' }, { error: expect.not.objectContaining({ name: 'Unreadable' }) }],
] as const)('a replaced reading whose source gives %j', async ([result, expected]) => {
  const reading = replaced({ name: 'events', called: 'the events' } as never, { url: '/events' })
  const read = reading.read({ access: { readSource: async () => result } } as never)
  expect(await read.catch((error: unknown) => ({ error }))).toMatchObject(expected)
})
