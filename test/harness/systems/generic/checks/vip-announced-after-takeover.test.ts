// What ARP says about the VIP of a generic cluster: who answers for it, and whether a takeover was announced.
import { expect, test } from 'vitest'
import { scenariosOf, type ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent, LimitValues, RunEvent } from '../../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../../harness/systems/checks.ts'
import { vipAnnouncedAfterTakeover } from '../../../../../harness/systems/generic/vips/vip-announced-after-takeover.ts'
import { fault, heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { endpoint, record, viewOf as pairOf } from '../literal.ts'

const splitBrain = 'one-holder-at-a-time'
const announced = vipAnnouncedAfterTakeover.name
const vmac = { mac: '00:00:5e:00:01:33' }

type Options = { from?: string; mac?: string; broadcasts?: boolean | undefined }

const frame = (seconds: number, node: string | null, kind: string, { from = 'client', ...value }: Options = {}) =>
  sample(seconds, 'web-arp', { mac: `mac of ${node}`, node, kind, broadcasts: true, ...value }, { from })
const replies = (node: string | null, from: number, to: number, options?: Options): HistoryEvent[] =>
  sampleSeries(from, to, 100, seconds => frame(seconds, node, 'reply', options))
const failed = (seconds: number, error: string, from = 'client'): HistoryEvent[] => [
  { t: seconds * 1000, type: 'sample', probe: 'web-arp', from, error, tookMs: 1000 },
]
const unanswered = [10, 11, 12].flatMap(seconds => failed(seconds, 'unanswered'))
const announces = (seconds: number, node: string | null, options?: Options) => [
  frame(seconds, node, 'gratuitous', options),
]
const moves = (options?: Options) => [
  ...replies('n1', 0, 10, options),
  ...unanswered,
  ...replies('n2', 13, 40, options),
]
const here = { from: 'harness' }

interface Setting {
  /** what hits n1 from 10 s to 30 s */
  kind?: string
  bounds?: LimitValues
  target?: Partial<RunEvent['target']>
}

/** The primary role moves from n1 to n2 at 13 s, whatever ARP says. */
function viewOf(
  arp: HistoryEvent[][],
  { kind = 'stop-node', bounds = { outageMs: 5000 }, target }: Setting = {},
): ScenarioView {
  const { run, events } = pairOf(
    [],
    ...arp,
    fault(10, kind, kind, 'n1'),
    heal(30, kind, kind, 'n1'),
    record('n1', 0, 40, seconds => seconds < 10),
    record('n2', 0, 40, seconds => seconds >= 13),
    endpoint(0, 40, () => 'the same'),
  )
  const scenario = { type: 'scenario', scenario: 'any/test' } as const
  const promises = target ? [] : [splitBrain]
  const [view] = scenariosOf([
    { ...run, target: { ...run?.target, ...target }, bounds },
    { ...scenario, t: 0, phase: 'begin', promises, bounds },
    ...events.filter(({ type }) => type !== 'run'),
    { ...scenario, t: 41_000, phase: 'end' },
  ] as HistoryEvent[])
  return view
}

/** The verdicts on split brain and on the announcement; `-` for a check that is not listed. */
function verdictsOn(view: ScenarioView): string {
  const verdicts = judgeScenario(view)
  return [splitBrain, announced].map(name => verdicts.find(({ check }) => check === name)?.verdict ?? '-').join(' ')
}

test.for<[string, string, HistoryEvent[][], Setting?]>([
  ['an announced takeover', 'pass pass', [moves(), announces(13, 'n2')]],
  ['one announced by a request from the VIP', 'pass pass', [moves(), [frame(13.1, 'n2', 'request')]]],
  ['a silent takeover', 'pass fail', [moves()]],
  ['one announced only to the client', 'pass fail', [moves(), [frame(13, 'n2', 'unicast')]]],
  ['an announcement just within the limit', 'pass pass', [moves(), announces(17.9, 'n2')]],
  ['an announcement just after the limit', 'pass fail', [moves(), announces(18.1, 'n2')]],
  ['a late announcement without a limit', 'pass pass', [moves(), announces(35, 'n2')], { bounds: {} }],
  ['no announcement without a limit', 'pass fail', [moves()], { bounds: {} }],
  ['a gap in the capture', 'pass unknown', [replies('n1', 0, 10), replies('n2', 13, 40)]],
  [
    'a silent failback',
    'pass fail',
    [replies('n1', 0, 10), unanswered, announces(13, 'n2'), replies('n2', 13, 33), replies('n1', 33, 40)],
  ],
  ['a node that returns with an address that nobody took', 'pass -', [replies('n1', 0, 10), replies('n1', 30, 40)]],
  [
    'a node that keeps the address after another has announced it and given up',
    'pass fail',
    [replies('n1', 0, 40), announces(13, 'n2'), replies('n2', 13, 13.5)],
  ],
  [
    'the same node if it announces the address again',
    'pass pass',
    [replies('n1', 0, 40), announces(13, 'n2'), replies('n2', 13, 13.5), announces(13.5, 'n1')],
  ],
  ['a handover of 0.9 s', 'pass pass', [replies('n1', 0, 14), announces(13, 'n2'), replies('n2', 13, 40)]],
  [
    'two nodes that answer for 1.2 s',
    'fail pass',
    [replies('n1', 0, 14.3), announces(13, 'n2'), replies('n2', 13, 40)],
  ],
  ['two nodes that always answer', 'fail -', [replies('n1', 0, 40), replies('n2', 0, 40)]],
  [
    'replies that pass an isolation',
    'pass pass',
    [replies('n1', 0, 30), announces(13, 'n2'), replies('n2', 13, 40)],
    { kind: 'isolate' },
  ],
  [
    'an isolated node that still answers after the heal',
    'fail pass',
    [replies('n1', 0, 32), announces(13, 'n2'), replies('n2', 13, 40)],
    { kind: 'isolate' },
  ],
  ['a virtual MAC address', 'pass -', [moves(vmac)]],
  ['a router that answers too', 'pass -', [moves(), replies(null, 0, 40), announces(13, 'n2')]],
  [
    'a router that was first taken for a node',
    'pass -',
    [replies('n1', 0, 40), replies('n2', 0, 3, { mac: 'router' }), replies(null, 3, 40, { mac: 'router' })],
  ],
  ['a network that passes no broadcasts', 'pass -', [moves({ broadcasts: false })]],
  [
    'the frames of an earlier version',
    'pass -',
    [moves({ broadcasts: undefined }), replies('n1', 13, 40, { broadcasts: undefined })],
  ],
  [
    'a silent takeover that the test host sees, with a client behind a router',
    'pass fail',
    [replies(null, 0, 40), [frame(1, 'n1', 'reply', here), frame(25, 'n2', 'reply', here)]],
  ],
  [
    'an announced takeover that the test host sees',
    'pass pass',
    [[frame(1, 'n1', 'reply', here), frame(25, 'n2', 'reply', here)], announces(13, 'n2', here)],
  ],
  [
    'an active-active cluster in which the old owner never lets go',
    '- fail',
    [replies('n1', 0, 40), announces(13, 'n2'), replies('n2', 13, 40)],
    { target: { activeActive: true } },
  ],
  [
    'one in which it lets go after the heal',
    '- pass',
    [replies('n1', 0, 31), announces(13, 'n2'), replies('n2', 13, 40)],
    { target: { activeActive: true } },
  ],
  [
    'one whose nodes share the address from the start',
    '- -',
    [replies('n1', 0, 40), replies('n2', 0, 40)],
    { target: { activeActive: true } },
  ],
])('%s: %s', ([, verdicts, arp, setting]) => {
  expect(verdictsOn(viewOf(arp, setting))).toBe(verdicts)
})

test('each of two addresses has its own owner and its own announcements', () => {
  const second = (...events: HistoryEvent[][]): HistoryEvent[] =>
    events.flat().map(one => ({ ...one, probe: 'db-arp' }))
  const target = { doors: [{ name: 'web' }, { name: 'db' }], activeActive: true as const }
  const verdicts = [second(replies('n2', 0, 40)), second(moves())].map(db =>
    verdictsOn(viewOf([moves(), announces(13, 'n2'), db], { target })),
  )
  expect(verdicts).toEqual(['- pass', '- fail'])
})

test('a scenario can be exempt', () => {
  const view = viewOf([moves()])
  const exemptions = [{ check: announced, during: 'scenario' as const, why: 'a reason' }]
  expect(verdictsOn({ ...view, begin: view.begin && { ...view.begin, exemptions } })).toBe('pass -')
})

test('a failure names the node and the time', () => {
  const failures = [[moves()], [replies('n1', 0, 40), replies('n2', 0, 40)]].flatMap(arp =>
    judgeScenario(viewOf(arp)).flatMap(({ verdict, why }) => (verdict === 'fail' ? why : [])),
  )
  expect(failures).toMatchInlineSnapshot(`
    [
      "expected a broadcast gratuitous ARP from n2 within 5 s (outage); none was captured after it was first heard with the address of the endpoint web at 13 s, after stop-node on n1 (2.9 s after stop-node on n1 was proven at 10.1 s)",
      "expected one primary node; n2 and n1: both answered ARP requests for the address of the endpoint web, 796 times from 100 ms to 39.8 s, with no switchover in between (before any fault)",
    ]
  `)
})

test.for<[HistoryEvent[], string[]]>([
  [[], []],
  [moves(), []],
  [failed(1, 'a reason', 'harness'), ['ARP was not checked for the address of the endpoint web: a reason']],
  [[...moves(), ...failed(1, 'a reason', 'harness')], []],
  [
    moves(vmac),
    [
      'ARP was not checked for the address of the endpoint web: ' +
        "a MAC address that answers is no single node's, as with a router or a virtual MAC address",
    ],
  ],
  [[...moves(), ...replies(null, 0, 40)], [expect.stringMatching(/^ARP was only partly checked .*: a MAC address/)]],
  [
    moves({ broadcasts: false }),
    [
      'the address of the endpoint web moved without an announcement, but the network may pass none: ' +
        'no broadcast of a node was captured',
    ],
  ],
])('a note says what was not checked (%#)', ([arp, caveats]) => {
  expect(vipAnnouncedAfterTakeover.measure?.(viewOf([arp]))).toEqual({ caveats })
})
