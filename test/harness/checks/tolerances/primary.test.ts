// Each tolerance of the checks on who is primary: a run just inside it passes and says so, and one just outside it does not.
import { describe, expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { checks, fault, heal, sample, sampleSeries, viewOf } from '../literal.ts'
import { nodes, until, verdictOn, within, write, type Period, type Primaries } from '../primaries.ts'

/** n1 is primary until then, and n2 from 14 s on. */
const overlap = (to: number, limits = { stepDownMs: 2000 }): Primaries => ({
  limits,
  primary: { n1: [[0, to]], n2: [[14, until]] },
})
const thawed = (to: number): Primaries => ({
  ...overlap(to),
  limits: { letGoMs: 2000 },
  faults: [['frozen', 'n1', 10, 50]],
  silent: { n1: [10, 50] },
})
const silentAfter = (effect: 'stopped' | 'frozen' | 'off', to: number): Primaries => ({
  faults: [[effect, 'n1', 10, 50]],
  silent: { n1: [10, to] },
})

/** What each node says of its health every 2 s. */
const health = (unhealthy: Period): HistoryEvent[] =>
  nodes.flatMap(node =>
    sampleSeries(0, until, 2000, seconds =>
      sample(seconds, 'word', { whole: !within(seconds, unhealthy) }, { node, tookMs: 50 }),
    ),
  )
const secondFault = (at: number, more: Primaries = {}): Primaries => ({
  faults: [
    ['cut-off', 'n1', 10, 20],
    ['cut-off', 'n2', at, 50],
  ],
  more: health([10, 52]),
  ...more,
})
const overlapping = (convergenceMs: number): Primaries =>
  secondFault(40, { limits: { convergenceMs }, begin: { faultsMayOverlap: true } })

const splitBrain = 'one-holder-at-a-time'
const converges = 'cluster-converges'

// A tolerance for missing samples ends in `unknown`: beyond it nothing was seen, so nothing can fail.
test.each<[tolerance: string, check: string, inside: Primaries, outside: Primaries, verdict: string]>([
  ['deposed-leader', splitBrain, overlap(16), overlap(16.5), 'fail'],
  ['deposed-leader', 'gives-up-before-takeover', overlap(16), overlap(16.5), 'fail'],
  ['thawed-primary', splitBrain, thawed(51.9), thawed(52.5), 'fail'],
  ['silent-faulted-node', splitBrain, silentAfter('stopped', 69.5), silentAfter('stopped', 70.5), 'unknown'],
  ['silent-faulted-node', splitBrain, silentAfter('frozen', 64.5), silentAfter('frozen', 65.5), 'unknown'],
  ['silent-faulted-node', splitBrain, silentAfter('off', 89.5), silentAfter('off', 90.5), 'unknown'],
  ['fault-before-recovery', converges, secondFault(24.9), secondFault(25.1), 'unknown'],
  ['fault-before-recovery', converges, overlapping(20_500), overlapping(17_500), 'fail'],
])('%s in %s', (tolerance, check, inside, outside, verdict) => {
  expect(verdictOn(check, inside)).toMatchObject({ verdict: 'pass', tolerances: expect.arrayContaining([tolerance]) })
  expect(verdictOn(check, outside).verdict).toBe(verdict)
})

test('a gap beyond the resolution of a flight record is missing evidence', () => {
  expect([29.5, 30.5].map(to => verdictOn(splitBrain, { silent: { n3: [20, to] } }).verdict)).toEqual([
    'pass',
    'unknown',
  ])
})

test.each([
  [61, 'pass'],
  [63, 'fail'],
])('a leader that overlaps at both ends of its term has two overlaps: stepping down at %d s is a %s', (to, verdict) => {
  const thereAndBack: Primaries = {
    limits: { stepDownMs: 2000 },
    faults: [
      ['cut-off', 'n1', 10, 20],
      ['cut-off', 'n2', 56, 70],
    ],
    primary: {
      n1: [
        [0, 15],
        [60, until],
      ],
      n2: [[14, to]],
    },
  }
  expect(verdictOn(splitBrain, thereAndBack).verdict).toBe(verdict)
})

test('a deposed leader that claims the role again is a split brain', () => {
  const again = {
    ...overlap(15),
    primary: {
      n1: [
        [0, 15],
        [30, 31],
      ],
      n2: [[14, until]],
    },
  }
  expect(verdictOn(splitBrain, again).verdict).toBe('fail')
})

describe('a leader that hangs from 10 s to 50 s', () => {
  const hung = (claimsUntil: number, more: Primaries = {}): Primaries => ({
    ...overlap(claimsUntil),
    faults: [['hurt', 'n1', 10, 50, 'pause-process']],
    silent: { n1: [10, 50.2] },
    ...more,
  })
  const claim = (seconds: number, tookMs: number): HistoryEvent[] => [
    sample(seconds, 'flight', { holds: true }, { node: 'n1', tookMs }),
  ]
  const tolerated = { verdict: 'pass', tolerances: expect.arrayContaining(['deposed-leader']) }

  test('may answer an old request with its former role', () => {
    expect(verdictOn(splitBrain, hung(10, { more: claim(30, 20_100) }))).toMatchObject(tolerated)
  })

  test('has the limit to step down after it resumes', () => {
    expect(verdictOn(splitBrain, hung(51.9))).toMatchObject(tolerated)
    expect(verdictOn(splitBrain, hung(52.5)).verdict).toBe('fail')
  })

  test.for<[string, Primaries]>([
    ['the target file sets no limit', { limits: {} }],
    ['it claims the role during the hang', { more: claim(30, 5) }],
    ['it acknowledges a write', { more: write(50.3, 'n1') }],
    ['it was partitioned, and could have stepped down', { faults: [['cut-off', 'n1', 10, 50]] }],
    ['it takes the role back from its successor', { primary: { n1: [[0, until]], n2: [[14, 51.5]] } }],
  ])('is in a split brain if %s', ([, more]) => {
    expect(verdictOn(splitBrain, hung(51, more)).verdict).toBe('fail')
  })
})

describe('an SSM server that answers ARP for the VIP once more after a freeze', () => {
  const arp = (seconds: number, node: string): HistoryEvent =>
    sample(seconds, 'vip-arp', { mac: node, node, kind: 'reply' }, { from: 'client' })
  const frame = (seconds: number, phase: 'begin' | 'end'): HistoryEvent =>
    ({ t: seconds * 1000, type: 'scenario', scenario: 'ssm/freeze-of-the-active', phase }) as HistoryEvent
  const verdictWith = (seconds: number, ...more: HistoryEvent[]): string | undefined =>
    checks['one-active-at-a-time']?.judge(
      viewOf(
        { letGoMs: 2000 },
        frame(0, 'begin'),
        fault(10, 'freeze-node'),
        sampleSeries(20, 60, 100, at => arp(at, 'secondary-node')),
        heal(50, 'freeze-node'),
        arp(seconds, 'primary-node'),
        more,
      ),
    ).verdict

  test('does not end the scenario before the flight records show its role', () => {
    expect([50.05, 52.55].map(seconds => verdictWith(seconds))).toEqual(['unknown', 'fail'])
  })

  test('fails at the end if nothing shows that it was active', () => {
    expect(verdictWith(50.05, frame(60, 'end'))).toBe('fail')
  })
})
