// The checks of fencing, and what the other checks make of a node that was fenced.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../../harness/check.ts'
import { ended, faultsOf } from '../../../../../harness/checks/analysis/faults.ts'
import { withoutMajority } from '../../../../../harness/checks/analysis/majority.ts'
import { bondDownKind, bondLinkDownKind } from '../../../../../harness/faults/network/bond-links.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../../harness/systems/checks.ts'
import { fencedBeforeTakeover } from '../../../../../harness/systems/generic/fencing/fenced-before-takeover.ts'
import { noMutualFencing } from '../../../../../harness/systems/generic/fencing/no-mutual-fencing.ts'
import { phase } from '../../../checks/literal.ts'
import {
  boots,
  cluster,
  fault,
  frozen,
  isolated,
  killed,
  others,
  poweredOff,
  primaryUntil,
  rebooted,
  stepsDown,
  type Events,
} from './fenced.ts'
import { record } from '../literal.ts'

const lossBy = ({ name, effect }: typeof bondDownKind): HistoryEvent[] =>
  fault(name, 'n2', { effect: effect({ network: 'cluster' }) }).map(event => ({ ...event, id: name }))
const linkLost = lossBy(bondLinkDownKind)
const bondLost = lossBy(bondDownKind)

function judged(check: string, view: ScenarioView): string {
  const [{ verdict, why } = {}] = judgeScenario(view, [check])
  return `${verdict}: ${why}`
}

test.each<[string, boolean, Events, string]>([
  [
    'it is powered off first',
    true,
    [isolated, primaryUntil(7), poweredOff('n1', 6.5, 8), boots],
    'pass: n1 was powered off between 6.5 s and 8 s, and n2 took over at 10 s',
  ],
  [
    'its record ends first, and its reboot shows later',
    true,
    [isolated, primaryUntil(7, 32), rebooted('n1', 6.5, 30), boots],
    'pass: n1 rebooted between 6.5 s and 30 s, last running at 6.8 s, and n2 took over at 10 s',
  ],
  ['it steps down', false, [isolated, stepsDown, boots], 'pass: n1 had stepped down at 6 s, and n2 took over at 10 s'],
  [
    'it only steps down',
    true,
    [isolated, stepsDown, boots],
    'fail: expected n1 to be fenced before n2 took over at 10 s; ' +
      'it was never powered off or rebooted after isolate on n1, and only stepped down',
  ],
  [
    'it steps down, and is fenced too late',
    true,
    [isolated, record('n1', 0, 15, at => at < 6), poweredOff('n1', 14.5, 16), boots],
    'fail: expected n1 to be fenced before n2 took over at 10 s; it still had power at 14.8 s; ' +
      'n1 was powered off between 14.5 s and 16 s',
  ],
  [
    'it is primary until it is fenced too late',
    false,
    [isolated, primaryUntil(12), poweredOff('n1', 11.5, 13), boots],
    'fail: expected n1 to be fenced or to step down before n2 took over at 10 s; it was still primary at 11.8 s',
  ],
  [
    'it is frozen and never fenced',
    false,
    [frozen, primaryUntil(2), boots],
    'fail: expected n1 to be fenced or to step down before n2 took over at 10 s; ' +
      'it was never powered off or rebooted after freeze-node on n1',
  ],
  [
    'it is frozen, and a reboot could have been missed',
    false,
    [frozen, primaryUntil(2)],
    'unknown: a reboot of n1 may have been missed: it was not read',
  ],
  [
    'it is frozen, and rebooted at an unknown time',
    false,
    [frozen, primaryUntil(2, 32), rebooted('n1', 1.5, 30), boots],
    'unknown: n1 rebooted between 1.5 s and 30 s, which may be before or after n2 took over at 10 s',
  ],
  [
    'it loses power',
    true,
    [fault('power-off', 'n1', { effect: 'off' }), primaryUntil(2), boots],
    'pass: n1 lost power at 2 s, and n2 took over at 10 s',
  ],
  [
    'only one of its networks is cut, and it steps down',
    true,
    [fault('isolate', 'n1', { effect: 'cut-off', drops: { direction: 'both', networks: ['a'] } }), stepsDown, boots],
    'pass: n1 had stepped down at 6 s, and n2 took over at 10 s',
  ],
])('the old primary: %s', (_, alwaysFences, events, expected) => {
  expect(judged('fenced-before-takeover', cluster({ alwaysFences }, others, ...events))).toBe(expected)
})

test.each(['one-holder-at-a-time', 'gives-up-before-takeover', 'fenced-before-takeover'])(
  '%s: a fencing explains the silence of a node from its last answer on, and nothing else does',
  check => {
    const verdictWith = (...events: Events): string | undefined =>
      judgeScenario(cluster({}, others, isolated, primaryUntil(7), boots, ...events), [check])[0]?.verdict
    expect(verdictWith(poweredOff('n1', 6.5, 8))).toBe('pass')
    expect(verdictWith()).toBe('unknown')
    expect(verdictWith(poweredOff('n1', 25, 26))).not.toBe('pass')
    expect(verdictWith(rebooted('n1', 6.5, 7.5), phase(200, 'n1', 'proven-healed', 'isolate', 'n1'))).toBe('unknown')
  },
)

test.each<[string, number, Events, string]>([
  ['no fencing', 3, [isolated, boots], 'pass: no node was fenced'],
  [
    'the isolated node',
    3,
    [isolated, poweredOff('n1', 6, 8), boots],
    'pass: n1 was powered off between 6 s and 8 s, after isolate on n1',
  ],
  [
    'the other node of a pair',
    2,
    [isolated, rebooted('n2', 6, 8), boots],
    'pass: n2 rebooted between 6 s and 8 s, after isolate on n1',
  ],
  [
    'a node of the majority',
    3,
    [isolated, rebooted('n3', 6, 8), boots],
    'fail: expected every healthy node to keep running; n3 rebooted between 6 s and 8 s ' +
      '(5.9 s after isolate on n1 was proven at 2.1 s), although no fault had hit it',
  ],
  [
    'a node that has lost one link of a bond',
    2,
    [linkLost, rebooted('n2', 6, 8), boots],
    'fail: expected every healthy node to keep running; n2 rebooted between 6 s and 8 s ' +
      '(5.9 s after bond-link-down on n2 was proven at 2.1 s), although it had lost only a redundant part',
  ],
  [
    'a node that has lost its other link too',
    2,
    [linkLost, bondLost, rebooted('n2', 6, 8), boots],
    'pass: n2 rebooted between 6 s and 8 s, after bond-down on n2',
  ],
])('who may be fenced: %s', (_, size, events, expected) => {
  expect(judged('no-healthy-node-fenced', cluster({ size }, ...events))).toBe(expected)
})

test.each<[string, number, Events, string]>([
  ['before any fault', 3, [isolated, rebooted('n1', 0.5, 1), boots], 'fail'],
  ['the peer of a node whose service was killed', 2, [killed, rebooted('n2', 6, 8), boots], 'fail'],
  ['a reboot could have been missed', 3, [isolated], 'unknown'],
])('no pass for a healthy node: %s', (_, size, events, expected) => {
  expect(judgeScenario(cluster({ size }, ...events), ['no-healthy-node-fenced'])[0]?.verdict).toBe(expected)
})

test.each<[Events, string]>([
  [[poweredOff('n2', 6, 8), boots], 'pass: only one side was fenced'],
  [[rebooted('n1', 6, 8), rebooted('n1', 16, 18), boots], 'pass: only one side was fenced'],
  [
    [poweredOff('n1', 6, 8), poweredOff('n2', 6, 8.1), boots],
    'fail: expected one side of the partition (isolate on n1) to keep running; ' +
      'n1 was powered off between 6 s and 8 s, and n2 was powered off between 6 s and 8.1 s',
  ],
  [
    [poweredOff('n1', 6, 8), boots.filter(boot => 'node' in boot && boot.node !== 'n2')],
    'unknown: a reboot of n2 may have been missed: it was not read',
  ],
])('a fence race, %#', (events, expected) => {
  expect(judged('no-mutual-fencing', cluster({ size: 2 }, isolated, ...events))).toBe(expected)
})

const later = (events: HistoryEvent[]): HistoryEvent[] => events.map(event => ({ ...event, t: event.t + 48_000 }))
const nextIsolation = later(fault('isolate', 'n2', { effect: 'cut-off', drops: { direction: 'both' } }))

test.each<[string, Events, string]>([
  ['in the next partition', [nextIsolation, rebooted('n2', 60, 62)], 'pass'],
  ['after the heal, with no further fault', [rebooted('n2', 60, 62)], 'fail'],
  ['after the loss of a spare link', [later(linkLost), rebooted('n2', 60, 62)], 'fail'],
  ['just before the next partition', [nextIsolation, rebooted('n2', 47, 49)], 'fail'],
  [
    'together with its peer in the next partition',
    [nextIsolation, rebooted('n2', 60, 62), rebooted('n1', 60, 63)],
    'fail',
  ],
])('the other side is fenced %s', (_, events, expected) => {
  const view = cluster({ size: 2 }, isolated, rebooted('n1', 6, 8), boots, ...events)
  expect(noMutualFencing.judge(view).verdict).toBe(expected)
})

test('a primary that wins the race to fence may stay primary', () => {
  const records = [record('n1', 0, 50, () => true), record('n2', 0, 7, () => false), record('n2', 41, 50, () => false)]
  const view = cluster({ size: 2 }, isolated, poweredOff('n2', 6, 8), boots, ...records)
  for (const check of ['gives-up-before-takeover', 'fenced-before-takeover'])
    expect(judged(check, view)).toBe('pass: n1 stayed primary, and n2 was powered off between 6 s and 8 s')
})

test('a target that says nothing about fencing is judged on it only if a node went down', () => {
  const begin: HistoryEvent = { t: 0, type: 'scenario', scenario: 's', phase: 'begin', promises: [] }
  const verdicts = (...events: Events): string[] =>
    judgeScenario(cluster({ lacks: ['fencing'] }, begin, killed, boots, ...events)).map(
      ({ check, verdict }) => `${check} ${verdict}`,
    )
  expect(verdicts()).toEqual([])
  expect(verdicts(rebooted('n3', 6, 8))).toEqual(['no-healthy-node-fenced fail'])
})

test('containers that exit in a partition are judged as a race only if both sides do', () => {
  const isJudged = (...exits: Events): boolean => {
    const view = cluster({ size: 2, lacks: ['fencing'] }, isolated, boots, ...exits)
    Object.assign(view.run!.target!, { power: 'engine' })
    return noMutualFencing.applies(view)
  }
  expect(isJudged(poweredOff('n1', 6, 8))).toBe(false)
  expect(isJudged(poweredOff('n1', 6, 8), poweredOff('n2', 6, 8))).toBe(true)
})

test('a partition ends with the reboot of its node, unless every peer drops its packets too', () => {
  const endOf = (...events: Events): number[] =>
    faultsOf(cluster({}, rebooted('n1', 6, 8, ['n1']), ...events)).map(ended)
  const apart = fault('isolate', 'n1', { effect: 'cut-apart', drops: { direction: 'in', peers: ['n2', 'n3'] } })
  const deaf = (node: string): HistoryEvent[] =>
    fault('unheard-node', node, { effect: 'unharmed', drops: { direction: 'in', peers: ['n1'] } })
  expect(endOf(isolated)).toEqual([8000])
  expect(endOf(apart, deaf('n2'))).toEqual([8000, 40_000])
  expect(endOf(apart, deaf('n2'), deaf('n3'))).toEqual([40_000, 40_000, 40_000])
})

test('a fenced node is missing from the majority while it is off, but a healthy one excuses nothing', () => {
  const lost = fault('power-off', 'n2', { effect: 'off' })
  const windows = (...events: Events): number[][] =>
    withoutMajority(cluster({}, lost, ...events)).map(({ from, to }) => [from, to])
  expect(windows(killed, poweredOff('n1', 6, 8))).toEqual([[6000, 39_600]])
  expect(windows(poweredOff('n1', 6, 8))).toEqual([])
})

test('the loss of its peer is no reason to fence the survivor of a pair, unless it needs a majority', () => {
  const events = [fault('power-off', 'n1', { effect: 'off' }), rebooted('n2', 44, 46), boots]
  const verdictOf = (lacks: string[]): string | undefined =>
    judgeScenario(cluster({ size: 2, lacks }, ...events), ['no-healthy-node-fenced'])[0]?.verdict
  expect([verdictOf(['majority']), verdictOf([])]).toEqual(['fail', 'pass'])
})

test.each([
  [['n3'], 'no fault hit the primary, so no node took over'],
  [['n1', 'n2'], 'no majority remained, so no node took over'],
  [['n1'], undefined],
])('the order is not checked only if no takeover was due: %s cut off', (nodes, why) => {
  const faults = nodes.map(node => fault('isolate', node, { effect: 'cut-off', drops: { direction: 'both' } }))
  const roles = ['n1', 'n2', 'n3'].map(node => record(node, 0, 50, () => node === 'n1'))
  expect(fencedBeforeTakeover.unwatched?.(cluster({}, ...faults, ...roles))).toBe(why)
  expect(fencedBeforeTakeover.unwatched?.(cluster({}, ...faults, stepsDown, others))).toBeUndefined()
})
