// Expected fields are compared one by one, and other fields may have any value.
import { expect, test } from 'vitest'
import { say, shows } from '../../../../harness/scenario/steps/matching.ts'
import { partlyReadable, Unreadable } from '../../../../harness/unreadable.ts'

const page = {
  cluster: 'Degraded',
  active: { node: 'primary-node', state: 'Active' },
  alerts: ['a', 'b'],
  memory: '3.20 GB',
  standby: null,
}

test('matching fields satisfy, and only they are shown', () => {
  expect(shows(page, { active: { node: 'primary-node' }, memory: /GB$/ })).toEqual({
    value: page,
    satisfied: true,
    observed: 'active node: primary-node, memory: 3.20 GB',
  })
})

test('each difference is shown with the observed value, and nothing else', () => {
  expect(shows(page, { cluster: 'Normal', active: { node: 'primary-node', state: 'Standby' } })).toMatchObject({
    satisfied: false,
    observed: 'cluster: Degraded, active state: Active',
  })
})

test('a list of texts that differs is shown whole', () => {
  expect(shows(page, { alerts: ['a', 'c'] })).toMatchObject({ satisfied: false, observed: 'alerts: [a; b]' })
})

test.each<[string, unknown, unknown]>([
  ['a pattern against what is no text', { memory: 3 }, { memory: /3/ }],
  ['a list that is longer', { alerts: ['a', 'b'] }, { alerts: ['a'] }],
  ['a list in another order', { alerts: ['a', 'b'] }, { alerts: ['b', 'a'] }],
  ['null against a field in it', { standby: null }, { standby: { node: 'x' } }],
  ['what is absent', {}, { cluster: 'Normal' }],
  ['a number as text', { count: '1' }, { count: 1 }],
  ['NaN', { count: Number.NaN }, { count: 0 }],
])('%s does not satisfy', (_, value, expected) => {
  expect(shows(value, expected as never).satisfied).toBe(false)
})

test('a field that is expected to be undefined is ignored', () => {
  expect(shows({ a: 1 }, { a: undefined } as never).satisfied).toBe(true)
})

test('any plain value is one line', () => {
  expect(say({ a: { b: '', c: [] }, d: undefined, e: null, f: [1, { g: true }] })).toBe(
    'a b: (blank), a c: none, d: absent, e: null, f: [1; g: true]',
  )
})

const partly = (options = {}) => ({
  status: partlyReadable({
    role: () => 'master',
    lag: (): number => {
      throw new Unreadable('the lag is unreadable', options)
    },
  }),
})

test('an unreadable field is no match, but does not hide a wrong one', () => {
  expect(() => shows(partly(), { status: { role: 'master', lag: 0 } })).toThrow('the lag is unreadable')
  expect(shows(partly(), { status: { role: 'master' } }).satisfied).toBe(true)
  expect(shows(partly(), { status: { role: 'slave', lag: 0 } })).toMatchObject({
    satisfied: false,
    observed: 'status role: master',
  })
  expect(say(partly())).toBe('status role: master, status lag: (unreadable)')
})

test('a field that is not checked is named, and is no match by itself', () => {
  const { satisfied, leftOut } = shows(partly({ isLeftOut: true }), { status: { role: 'master', lag: 0 } })
  expect([satisfied, leftOut?.length]).toEqual([true, 1])
  expect(() => shows(partly({ isLeftOut: true }), { status: { lag: 0 } })).toThrow(Unreadable)
})
