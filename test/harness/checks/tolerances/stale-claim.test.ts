// The tolerance `stale-claim`, just inside and just outside its rules. n1 is partitioned from 10 s to 50 s.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { sample } from '../literal.ts'
import { until, verdictOn, type Primaries } from '../primaries.ts'

type Phase = 'ok' | 'fail' | 'info'

function direct(node: string | undefined, phase: Phase, from: number, to = from + 0.05): HistoryEvent[] {
  const op = { type: 'op' as const, id: from, client: `${node}`, f: 'direct-write', value: `hw-${from}`, node }
  return [
    { ...op, t: from * 1000, phase: 'invoke' },
    { ...op, t: to * 1000, phase },
  ]
}

const each = (node: string, phase: Phase, from: number, to: number): HistoryEvent[] =>
  Array.from({ length: 2 * (to - from) }, (_, index) => direct(node, phase, from + index / 2)).flat()

/** It lists the successor's records, and those that were sent at these times. */
function readBack(...seconds: number[]): HistoryEvent[] {
  const op = { type: 'op' as const, id: 1, client: 'c', f: 'read', node: 'clients' }
  const value = [...each('n2', 'ok', 14.5, 52).map(({ t }) => t / 1000), ...seconds].map(from => `hw-${from}`)
  return [
    { ...op, t: 110_000, phase: 'invoke' },
    { ...op, t: 111_000, phase: 'ok', value },
  ]
}

const holding = (seconds: number, node: string, ...addresses: string[]): HistoryEvent =>
  sample(seconds, 'local-addresses', { addresses: ['172.17.0.1', ...addresses] }, { node })

/** n1 claims the role until 52 s, and n2 from 14 s on. */
function stale(more: HistoryEvent[][], changes: Primaries = {}): Primaries {
  const primary = { n1: [[0, 52]], n2: [[14, until]] } satisfies Primaries['primary']
  return { target: { allowsStaleClaims: true }, primary, more: more.flat(), ...changes }
}

const controlAt = (seconds: number) => [
  ...direct(undefined, 'fail', seconds),
  ...direct(undefined, 'fail', seconds + 1),
]
const control = controlAt(15)
const working = [each('n2', 'ok', 14.5, 52), control]
const refusing = [...working, each('n1', 'fail', 10.5, 52)]
const ownsKeys = (oneIn: number): HistoryEvent[] =>
  Array.from({ length: 75 }, (_, index) => direct('n2', (index + 1) % oneIn ? 'fail' : 'ok', 14.5 + index / 2)).flat()
const sharded = (oneIn: number): Primaries =>
  stale([ownsKeys(oneIn), control, refusing[2]!], {
    target: { allowsStaleClaims: true, services: [{ name: 'a', nodes: ['n1', 'n2', 'n3'] }] },
  })
const keepsService = [
  direct('n1', 'ok', 30.2),
  [sample(20, 'word', { holds: true, services: { a: true, b: true } }, { node: 'n1' })],
  [sample(20, 'word', { holds: true, services: { a: true, b: false } }, { node: 'n2' })],
]
const restarted: Primaries = {
  faults: [['off', 'n1', 10, 50]],
  primary: {
    n1: [
      [0, 10],
      [55, 57],
    ],
    n2: [[14, until]],
  },
}
const afterRestart = [each('n2', 'ok', 55.5, 57), controlAt(56)]

/** n1 hangs from 10 s to 50 s. Its only answer in that time is a claim that was asked for at 35 s. */
function hung(answeredAt: number, writes: HistoryEvent[], changes: Primaries = {}): Primaries {
  const late = sample(35, 'flight', { holds: true }, { node: 'n1', tookMs: (answeredAt - 35) * 1000 })
  return stale([[late], each('n2', 'ok', 50, 52), controlAt(50.5), writes], {
    faults: [['hurt', 'n1', 10, 50, 'pause-process']],
    silent: { n1: [10, 50.2] },
    ...changes,
  })
}
const afterHang = each('n1', 'fail', 50.5, 52)
const committingAlone = [...each('n1', 'ok', 40, 41), ...direct('n2', 'fail', 49.9)]
const committing = [...each('n1', 'ok', 40, 41), ...each('n2', 'ok', 40, 41)]

test.each<[string, Primaries, string]>([
  ['refuses every write', stale(refusing), 'pass'],
  ['blocks a write, and passes it on after the heal', stale([...working, direct('n1', 'ok', 11, 52.5)]), 'pass'],
  ['blocks a write, and commits it while it is primary', stale([...working, direct('n1', 'ok', 11, 51)]), 'fail'],
  ['commits one write of many', stale([...refusing, direct('n1', 'ok', 30.2)]), 'fail'],
  ['commits until the takeover', stale([...working, each('n1', 'ok', 10, 14), each('n1', 'fail', 14, 52)]), 'pass'],
  ['is not asked for 2.5 s', stale([...working, each('n1', 'fail', 11, 30), each('n1', 'fail', 32, 52)]), 'pass'],
  ['is not asked for 4.5 s', stale([...working, each('n1', 'fail', 11, 30), each('n1', 'fail', 34, 52)]), 'unknown'],
  ['refuses, while its successor owns a third of the keys', sharded(3), 'pass'],
  ['refuses, but may have got none of its keys', sharded(30), 'unknown'],
  ['refuses, and its successor gets a key only at the end', sharded(75), 'unknown'],
  ['refuses, but so does its successor', stale([each('n1', 'fail', 11, 52), each('n2', 'fail', 14, 52)]), 'unknown'],
  [
    'commits while its successor is read-only',
    stale([
      each('n1', 'ok', 11, 20),
      each('n1', 'fail', 20, 52),
      each('n2', 'fail', 14, 20),
      each('n2', 'ok', 20, 52),
      control,
    ]),
    'pass',
  ],
  [
    'commits a second longer than that',
    stale([
      each('n1', 'ok', 11, 21),
      each('n1', 'fail', 21, 52),
      each('n2', 'fail', 14, 20),
      each('n2', 'ok', 20, 52),
      control,
    ]),
    'fail',
  ],
  [
    'commits once, before its successor is asked',
    stale([direct('n1', 'ok', 14.2), each('n1', 'fail', 15, 52), ...working]),
    'unknown',
  ],
  [
    'commits, while no write to its successor works',
    stale([each('n1', 'ok', 11, 52), each('n2', 'fail', 14, 52), control]),
    'unknown',
  ],
  [
    'refuses, if a write without an address failed only once',
    stale([refusing[0]!, refusing[2]!, direct(undefined, 'fail', 15)]),
    'unknown',
  ],
  ['seems to commit, but no record is lost', stale([...refusing, direct('n1', 'ok', 30.2), readBack(30.2)]), 'unknown'],
  ['commits a record that is lost', stale([...refusing, direct('n1', 'ok', 30.2), readBack()]), 'fail'],
  ['commits, but keeps another service', stale([...refusing, ...keepsService]), 'unknown'],
  ['keeps another service, and a record is lost', stale([...refusing, ...keepsService, readBack()]), 'fail'],
  ['shares only a bridge address', stale([...refusing, [holding(20, 'n1'), holding(20, 'n2', '10.0.0.9')]]), 'pass'],
  [
    'shares an address that it later gives up',
    stale([...refusing, [holding(20, 'n1', '10.0.0.9'), holding(20, 'n2', '10.0.0.9'), holding(54, 'n1')]]),
    'fail',
  ],
  ['had no fault', stale(refusing, { faults: [['cut-apart', 'n3', 10, 50]] }), 'fail'],
  [
    'took the role again in the partition',
    stale(refusing, {
      primary: {
        n1: [
          [0, 12],
          [20, 52],
        ],
        n2: [[14, until]],
      },
    }),
    'fail',
  ],
  ['is in a history of an earlier version', stale([], { target: {} }), 'fail'],
  [
    'claims the role as it boots, and refuses',
    stale([...afterRestart, each('n1', 'fail', 55.5, 57)], restarted),
    'pass',
  ],
  ['claims the role as it boots, and commits', stale([...afterRestart, each('n1', 'ok', 55.5, 57)], restarted), 'fail'],
  ['answers as its hang ends, and refuses', hung(50.1, afterHang), 'pass'],
  ['answers as its hang ends, and commits', hung(50.1, each('n1', 'ok', 50.5, 52)), 'fail'],
  ['answers as its hang ends, and is not asked', hung(50.1, []), 'unknown'],
  ['answers as its hang ends, and committed in it', hung(50.1, [...afterHang, ...committing]), 'fail'],
  ['answers as its hang ends, within `limits.leaderOverlap`', hung(50.1, [], { limits: { stepDownMs: 3000 } }), 'pass'],
  ['answers as its hang ends, and alone committed in it', hung(50.1, [...afterHang, ...committingAlone]), 'unknown'],
  [
    'answers as its slow disk recovers',
    hung(50.1, afterHang, { faults: [['hurt', 'n1', 10, 50, 'disk-latency']] }),
    'unknown',
  ],
  ['answers in the middle of its hang', hung(40, afterHang), 'unknown'],
  ['answers as its partition ends', hung(50.1, afterHang, { faults: [['cut-apart', 'n1', 10, 50]] }), 'unknown'],
])('a deposed primary that %s', (_, history, verdict) => {
  expect(verdictOn('one-holder-at-a-time', history).verdict).toBe(verdict)
})

test('a claim at the boot that commits nothing is no failback', () => {
  const history = stale([...afterRestart, each('n1', 'fail', 55.5, 57)], restarted)
  expect(verdictOn('no-automatic-failback', history).verdict).toBe('pass')
})

test.each(['one-holder-at-a-time', 'gives-up-before-takeover'])('%s names the tolerance', check => {
  expect(verdictOn(check, stale(refusing))).toMatchObject({ verdict: 'pass', tolerances: ['stale-claim'] })
})

test('a pair that never noticed its partition is inconclusive', () => {
  const target = { nodes: ['n1', 'n2'].map(name => ({ name, addresses: {} })) }
  const history = { target, primary: { n1: [[0, until]] }, limits: { outageMs: 10_000 } } satisfies Primaries
  expect(verdictOn('gives-up-before-takeover', history)).toMatchObject({
    verdict: 'unknown',
    why: expect.stringContaining('No health check noticed the partition'),
  })
})
