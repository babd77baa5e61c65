// Without a majority no write may be acknowledged, and that time is no outage.
import { expect, test } from 'vitest'
import { nobodyStates } from '../../../../../harness/scenario/scenario.ts'
import { genericChecks } from '../../../../../harness/systems/generic/checks/index.ts'
import { noWriteWithoutQuorum as check } from '../../../../../harness/systems/generic/quorum/no-write-without-quorum.ts'
import { withoutQuorum } from '../../../../../harness/systems/generic/quorum/outages.ts'
import { fault, heal, sample } from '../../../checks/literal.ts'
import { poweredOff } from '../fencing/fenced.ts'
import { record } from '../literal.ts'
import { off, refused, stopped, twoOff, viewOf, write } from './minority.ts'

test.each([
  ['is refused', [refused], 'pass'],
  ['was sent before the second loss was proven', [refused, write(10.05, 12, 'ok')], 'pass'],
  ['waits until the majority is back', [write(45, 55, 'ok')], 'pass'],
  ['is acknowledged right after the loss', [refused, write(10.2, 10.3, 'ok')], 'fail'],
  ['is never tried', [write(1, 2, 'ok'), write(60, 61, 'ok')], 'unknown'],
])('a write that %s', (_, writes, verdict) => {
  const view = viewOf([twoOff, ...writes])
  expect([check.unwatched?.(view), check.judge(view).verdict]).toEqual([undefined, verdict])
})

test('a failure says how many writes were acknowledged, and how late', () => {
  expect(check.judge(viewOf([twoOff, write(11, 12, 'ok'), write(14.1, 15, 'ok'), refused])).why).toMatch(
    /power-off on n1 and power-off on n2.*2 of 3 were acknowledged.*the last was sent 4 s after quorum was lost/,
  )
})

test('each long loss of quorum needs a write of its own', () => {
  const again = off('n3', 60, 78)
  expect(check.judge(viewOf([twoOff, again, refused])).verdict).toBe('unknown')
})

test('quorum is reported as not checked if a majority remained, except in an old history', () => {
  const view = viewOf([twoOff, write(30, 31, 'ok'), [sample(1, 'boot', { boot: 'b' }, { node: 'n1' })]], { size: 5 })
  const both = genericChecks.filter(({ name }) => [check.name, 'minority-holds-nothing'].includes(name))
  expect(both.map(each => each.unwatched?.(view))).toEqual(Array(2).fill(expect.stringContaining('a majority')))
  const old = viewOf([twoOff], { size: 5 })
  expect(both.find(({ name }) => name !== check.name)?.unwatched?.(old)).toBeUndefined()
})

test.each([
  [true, 'fail'],
  [false, 'pass'],
])('a former primary that boots into a partition and is primary: %s', (isPrimary, verdict) => {
  const partition = [...fault(5, 'cut', 'partition-at-peers', 'n1'), ...heal(70, 'cut', 'partition-at-peers', 'n1')]
  const view = viewOf([
    [{ t: 0, type: 'scenario', phase: 'begin', scenario: 's', boundSources: { giveUpMs: nobodyStates } }],
    partition.map(event => ({ ...event, effect: 'cut-apart' })),
    off('n1', 6, 15),
    record('n1', 0, 6, () => true),
    record('n1', 35, 80, seconds => isPrimary && seconds < 70),
    record('n2', 0, 80, seconds => seconds > 8),
    record('n3', 0, 80, () => false),
  ])
  expect(genericChecks.find(({ name }) => name === 'minority-holds-nothing')?.judge(view)).toMatchObject({ verdict })
})

test('a loss of quorum that is too short for a write is not checked', () => {
  expect(check.unwatched?.(viewOf([off('n1', 5, 80), off('n2', 10, 13)]))).toContain('too briefly')
})

const fenceEachOther = [
  off('n1', 5, 80).map(event => ({ ...event, effect: 'cut-apart' as const })),
  poweredOff('n1', 10, 11),
  poweredOff('n2', 10, 11),
]
const allMembers = { quorumReturnsWith: 'all-members' } as const

test.each([
  ['until the second node has booted', [twoOff], {}, [{ from: 10_000, to: 70_000 }]],
  ['until power-on, if no node kept running', [twoOff, off('n3', 10, 50)], {}, [{ from: 10_000, to: 50_000 }]],
  ['until the last member has booted', [twoOff], allMembers, [{ from: 10_000, to: 100_000 }]],
  [
    'no longer for a node that the cluster had time to drop',
    [off('n1', 5, 80), off('n2', 36, 50)],
    allMembers,
    [{ from: 36_000, to: 70_000 }],
  ],
  ['while two of three are stopped', [stopped('n1', 5, 80), stopped('n2', 10, 50)], {}, [{ from: 10_000, to: 50_000 }]],
  ['while no node is left', [twoOff, stopped('n3', 20, 40)], { lacks: ['majority'] }, [{ from: 20_000, to: 40_000 }]],
  ['never, if one of two is stopped', [stopped('n1', 5, 80)], { size: 2 }, []],
  ['never, if the nodes of a pair fence each other', fenceEachOther, { size: 2, lacks: ['majority'] }, []],
  ['never, if a majority remains', [twoOff], { size: 5 }, []],
  ['never, if the cluster needs no quorum', [twoOff], { lacks: ['majority'] }, []],
])('clients may be refused %s', (_, events, options, expected) => {
  expect(withoutQuorum(viewOf(events, options))).toEqual(expected)
})

test.each([
  ['w1', 'n1 n2', false],
  ['w1', 'w1', true],
  ['w1', 'n1 n2 n3', true],
  ['w1 w2 w3', 'n1 n2 w1', false],
  ['w1 w2 w3', 'w1 w2', true],
])('if only %s vote, losing %s excuses an outage: %s', (witnesses, lost, isExcused) => {
  const nodes = `n1 n2 n3 ${witnesses}`
    .split(' ')
    .map(name => ({ name, addresses: {}, ...(name.startsWith('w') && { role: 'witness' as const }) }))
  const losses = lost.split(' ').map(node => off(node, 5, 80))
  for (const lacks of [[], ['majority']])
    expect(withoutQuorum(viewOf(losses, { nodes, lacks, voters: 'witnesses' })).length > 0).toBe(isExcused)
})
