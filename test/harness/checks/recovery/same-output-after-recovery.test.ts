// A change that no other check covers shows on one of the product's pages or commands after the faults.
import { expect, test } from 'vitest'
import { sameOutputAfterRecovery } from '../../../../harness/checks/recovery/same-output-after-recovery.ts'
import type { HistoryEvent, MayDiffer } from '../../../../harness/history/history.ts'
import { notDescribed } from '../../../../scripts/validate-history.ts'
import { fault, heal, sample, viewOf } from '../literal.ts'

type Facts = Record<string, string>
const nodes = ['node-1', 'node-2']
const healthy: Facts = {
  'NTP server 1': '10.0.0.9',
  'System time': '14:02:11 CET',
  Alarms: '',
  Rules: '1 deny 10.9.9.1\n2 deny 10.9.9.2',
  Sessions: 'admin from 10.0.0.7',
  'Disk /': '250 GB, ext4, healthy',
  Role: 'Active',
}

const snapshot = (seconds: number, at: 'before' | 'after', node: string, facts: Facts | string): HistoryEvent =>
  sample(
    seconds,
    'face',
    { at, reading: 'overview', called: 'the Overview', ...(typeof facts === 'string' ? { unread: facts } : { facts }) },
    { node },
  )

const mayDiffer: MayDiffer[] = [
  { fact: 'Role$', why: 'roles move' },
  { fact: 'System time$', part: '\\d+:\\d+:\\d+', why: 'time passes' },
  { fact: 'Rules$', part: '^.*hw-test.*$', why: 'clients of this run made them' },
  { fact: 'Serial of the configuration$', alike: true, why: 'the scenario changes it' },
]

function judge(after: Facts | string, { before = healthy, other = {} as Facts } = {}) {
  const events = [
    ...nodes.map(node => snapshot(1, 'before', node, before)),
    ...fault(2, 'cut'),
    ...heal(9, 'cut'),
    snapshot(20, 'after', 'node-1', typeof after === 'string' ? after : { ...before, ...after }),
    snapshot(20, 'after', 'node-2', { ...before, ...(typeof after === 'string' ? {} : after), ...other }),
  ]
  expect(notDescribed(JSON.parse(JSON.stringify(events)) as unknown[])).toEqual([])
  const view = viewOf({}, ...events)
  const begin = { t: 0, type: 'scenario', phase: 'begin', scenario: 'any/literal', mayDiffer } as const
  return sameOutputAfterRecovery.judge({ ...view, begin })
}

test.each([
  ['a setting that is another one', { 'NTP server 1': '10.0.0.8' }, '- 10.0.0.9\n+ 10.0.0.8'],
  ['an alarm that stays', { Alarms: 'Cluster replication error' }, 'Alarms:\n+ Cluster replication error'],
  ['a list that lost an entry', { Rules: '1 deny 10.9.9.1' }, '- 2 deny 10.9.9.2'],
  ['a list in another order', { Rules: '2 deny 10.9.9.2\n1 deny 10.9.9.1' }, 'the same lines in a different order'],
  ['a session that was ended', { Sessions: '' }, '- admin from 10.0.0.7'],
  ['a disk that is read-only', { 'Disk /': '250 GB, ext4, read-only' }, '+ 250 GB, ext4, read-only'],
  ['a clock with another zone', { 'System time': '13:02:59 UTC' }, '+ 13:02:59 UTC'],
])('%s is seen', (_what, after, seen) => {
  const { verdict, why } = judge(after)
  expect(verdict).toBe('fail')
  expect(why).toContain(seen)
})

test('the difference is shown as a review shows it', () => {
  expect(judge({}, { other: { Sessions: '', 'NTP server 1': '10.0.0.8' } })).toMatchInlineSnapshot(`
    {
      "at": [
        20000,
      ],
      "details": [
        "node-2, the Overview, NTP server 1:",
        "- 10.0.0.9",
        "+ 10.0.0.8",
        "node-2, the Overview, Sessions:",
        "- admin from 10.0.0.7",
      ],
      "short": "expected the same output as before the first fault; 2 of 14 facts differ: NTP server 1 and Sessions",
      "verdict": "fail",
      "why": "expected the same output as before the first fault; 2 of 14 facts differ: NTP server 1 and Sessions
    node-2, the Overview, NTP server 1:
    - 10.0.0.9
    + 10.0.0.8
    node-2, the Overview, Sessions:
    - admin from 10.0.0.7",
    }
  `)
})

test('roles, times and what this run made may differ', () => {
  expect(judge({ Role: 'Standby', 'System time': '14:09:59 CET', Rules: `${healthy.Rules}\n3 deny hw-test-7` }))
    .toMatchInlineSnapshot(`
      {
        "at": [
          20000,
        ],
        "tolerances": [
          "changing-facts",
        ],
        "verdict": "pass",
        "why": "14 facts in 2 readings are unchanged",
      }
    `)
})

test('what may be another one than before has to be the same on all nodes', () => {
  const before = { ...healthy, 'Serial of the configuration': '7' }
  const now = { 'Serial of the configuration': '9' }
  expect(judge(now, { before }).verdict).toBe('pass')
  expect(judge(now, { before, other: { 'Serial of the configuration': '8' } })).toMatchInlineSnapshot(`
    {
      "at": [
        20000,
      ],
      "details": [
        "node-1, the Overview, Serial of the configuration:",
        "- node-1: 9",
        "+ node-2: 8",
      ],
      "short": "expected the same output as before the first fault; 1 of 16 facts differ: Serial of the configuration",
      "tolerances": [
        "changing-facts",
      ],
      "verdict": "fail",
      "why": "expected the same output as before the first fault; 1 of 16 facts differ: Serial of the configuration
    node-1, the Overview, Serial of the configuration:
    - node-1: 9
    + node-2: 8",
    }
  `)
})

test('what cannot be read any more is not known to be the same', () => {
  expect(judge('no answer within 60 s')).toMatchInlineSnapshot(`
    {
      "at": [
        20000,
      ],
      "verdict": "unknown",
      "why": "the Overview of node-1 could not be read after the last heal: no answer within 60 s",
    }
  `)
})

test('what could not be read before is not held against the cluster', () => {
  const view = (...before: (Facts | string)[]) =>
    viewOf(
      {},
      before.map((facts, index) => snapshot(1, 'before', nodes[index]!, facts)),
      nodes.map(node => snapshot(20, 'after', node, healthy)),
    )
  expect(sameOutputAfterRecovery.judge(view('no such page', healthy)).verdict).toBe('pass')
  expect(sameOutputAfterRecovery.unwatched?.({ ...view('no such page', 'no such page'), run: undefined })).toBe(
    'no page or command could be read before the first fault',
  )
})
