// The full reason of each check: one small history for each verdict it can give.
import { expect, test } from 'vitest'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import type { ScenarioView } from '../../../harness/check.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import {
  ack,
  acks,
  answers,
  checks,
  fault,
  heal,
  sample,
  sampleSeries,
  lose,
  phase,
  read,
  refuse,
  interruption,
  step,
  viewOf,
} from './literal.ts'
import { primary, nodeState, secondary } from './story.ts'

const judge = (check: string, view: ScenarioView) => checks[check]!.judge(view)
const readAll = (seconds: number, names: unknown): HistoryEvent[] =>
  ['vip', primary, secondary].flatMap(node => read(seconds, names, node))

test('no-acknowledged-account-lost', () => {
  const view = (...events: HistoryEvent[][]) =>
    viewOf({}, ack(1, 17), fault(2, 'cut'), ack(5, 18), refuse(6, 19), lose(7, 20), heal(9, 'cut'), ...events)
  expect(judge('no-acknowledged-account-lost', view(readAll(10, [17, 18, 20])))).toMatchInlineSnapshot(`
    {
      "at": [
        10000,
      ],
      "tolerances": [
        "unanswered-write",
      ],
      "verdict": "pass",
      "why": "every acknowledged account is stored once, and no refused one is: 2 acknowledged, 1 refused, 1 without a clear answer; read back through vip, primary-node, secondary-node",
    }
  `)
  expect(judge('no-acknowledged-account-lost', view(readAll(10, [17, 17, 19])))).toMatchInlineSnapshot(`
    {
      "at": [
        5000,
        10000,
        1000,
      ],
      "tolerances": [
        "unanswered-write",
      ],
      "verdict": "fail",
      "why": "expected every acknowledged account; 1 of 2 lost: 18 (acknowledged at 5 s by primary-node, 2.9 s after cut on primary-node was proven at 2.1 s); read back through vip at 10 s, primary-node at 10 s, secondary-node at 10 s; expected each account once; found more than once: 17; read back through vip at 10 s, primary-node at 10 s, secondary-node at 10 s; expected no refused account; found anyway: 19; read back through vip at 10 s, primary-node at 10 s, secondary-node at 10 s",
    }
  `)
  expect(judge('no-acknowledged-account-lost', view(ack(9.5, 17), readAll(10, [17, 18])))).toMatchInlineSnapshot(`
    {
      "at": [
        9500,
      ],
      "tolerances": [
        "unanswered-write",
      ],
      "verdict": "fail",
      "why": "expected each account to be acknowledged once; acknowledged twice, so the first write was lost: 17",
    }
  `)
  expect(judge('no-acknowledged-account-lost', view(read(4, [17]), read(10, [17, 18], primary))))
    .toMatchInlineSnapshot(`
      {
        "at": [
          3990,
        ],
        "tolerances": [
          "unanswered-write",
        ],
        "verdict": "unknown",
        "why": "the accounts were read back through vip at 3.99 s, before the last was acknowledged at 5 s; the accounts were never read back through secondary-node",
      }
    `)
  const unread = read(10, null, secondary).map(event =>
    event.type === 'op' && event.phase === 'ok' ? { ...event, phase: 'info', error: 'the database is gone' } : event,
  ) as HistoryEvent[]
  expect(judge('no-acknowledged-account-lost', view(read(10, [17, 18]), read(10, [17, 18], primary), unread)))
    .toMatchInlineSnapshot(`
      {
        "at": [
          9990,
        ],
        "tolerances": [
          "unanswered-write",
        ],
        "verdict": "unknown",
        "why": "the accounts could not be read back through secondary-node at 9.99 s: the database is gone",
      }
    `)
  expect(judge('no-acknowledged-account-lost', view(readAll(10, 'all of them')))).toMatchInlineSnapshot(`
    {
      "at": [
        10000,
      ],
      "tolerances": [
        "unanswered-write",
      ],
      "verdict": "unknown",
      "why": "the read-back through vip at 10 s is not a list of names; the read-back through primary-node at 10 s is not a list of names; the read-back through secondary-node at 10 s is not a list of names; and 3 more",
    }
  `)
  expect(judge('no-acknowledged-account-lost', viewOf({}, lose(1, 1), readAll(2, [])))).toMatchInlineSnapshot(`
    {
      "at": [],
      "gaps": [
        "acknowledgement",
      ],
      "tolerances": [
        "unanswered-write",
      ],
      "verdict": "unknown",
      "why": "no account was acknowledged, so none could be lost",
    }
  `)
})

test('outage-shorter-than-bound', () => {
  const outage = (limits: Record<string, number>) =>
    viewOf(limits, answers(0, 2), fault(2, 'off'), interruption(2, 5), answers(5, 9), heal(8, 'off'))
  expect(judge('outage-shorter-than-bound', outage({ outageMs: 4000 }))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        5000,
      ],
      "verdict": "pass",
      "why": "the longest outage was 3 s ± 10 ms after off on primary-node, seen by the TCP probe of vip; limit 4 s (outage), 75 % of it used",
    }
  `)
  expect(judge('outage-shorter-than-bound', outage({ outageMs: 2500 }))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        5000,
      ],
      "missedLimits": [
        {
          "byMs": 490,
          "from": 1990,
          "to": 5000,
        },
        {
          "byMs": 300,
          "from": 1800,
          "to": 5000,
        },
      ],
      "verdict": "fail",
      "why": "expected the VIP to answer again within 2.5 s (outage); the TCP probe of vip got no answer for 3 s ± 10 ms, from 2 s to 5 s, after off on primary-node; the HTTPS probe of vip got no answer for 3 s ± 200 ms, from 2 s to 5 s, after off on primary-node",
    }
  `)
  expect(judge('outage-shorter-than-bound', outage({ outageMs: 3000 }))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        5000,
      ],
      "verdict": "unknown",
      "why": "an interruption of up to 3.01 s may have exceeded 3 s (outage): the TCP probe of vip got no answer for 3 s ± 10 ms, from 2 s to 5 s, after off on primary-node; an interruption of up to 3.2 s may have exceeded 3 s (outage): the HTTPS probe of vip got no answer for 3 s ± 200 ms, from 2 s to 5 s, after off on primary-node",
    }
  `)
  expect(judge('outage-shorter-than-bound', outage({}))).toMatchInlineSnapshot(`
    {
      "at": [],
      "verdict": "unknown",
      "why": "the history has no value for the limit outage",
    }
  `)
  expect(
    judge(
      'outage-shorter-than-bound',
      viewOf({ outageMs: 2000 }, answers(0, 2), fault(2, 'off'), answers(5, 9), heal(8, 'off')),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        1990,
        5000,
        1800,
      ],
      "verdict": "unknown",
      "why": "an interruption of up to 3.01 s may have exceeded 2 s (outage): the TCP probe of vip has no samples from 1.99 s to 5 s, after off on primary-node; an interruption of up to 3.2 s may have exceeded 2 s (outage): the HTTPS probe of vip has no samples from 1.8 s to 5 s, after off on primary-node",
    }
  `)
  expect(
    judge('outage-shorter-than-bound', viewOf({ outageMs: 2000 }, interruption(0, 9), fault(2, 'off'), heal(8, 'off'))),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        0,
        8990,
        8800,
      ],
      "missedLimits": [
        {
          "byMs": 6990,
          "from": 0,
          "to": 8990,
        },
        {
          "byMs": 6800,
          "from": 0,
          "to": 8800,
        },
      ],
      "verdict": "fail",
      "why": "expected the VIP to answer again within 2 s (outage); the TCP probe of vip got no answer for 8.99 s ± 0 ms, from 0 ms to 8.99 s, before any fault; the HTTPS probe of vip got no answer for 8.8 s ± 0 ms, from 0 ms to 8.8 s, before any fault",
    }
  `)
})

test('reads-see-no-gap', () => {
  const pages = sampleSeries(0, 9, 2000, seconds =>
    sample(seconds, 'gui', { cluster: 'Normal', active: { node: primary } }, { from: 'harness' }),
  )
  expect(judge('reads-see-no-gap', viewOf({ readGapMs: 0 }, answers(0, 9), pages, fault(2, 'off'), heal(8, 'off'))))
    .toMatchInlineSnapshot(`
      {
        "at": [],
        "verdict": "pass",
        "why": "all 945 attempts by the TCP probe of vip, the HTTPS probe of vip were answered; limit 0 ms (readGap)",
      }
    `)
  expect(
    judge(
      'reads-see-no-gap',
      viewOf(
        { readGapMs: 50 },
        answers(0, 2),
        interruption(2, 2.1),
        answers(2.2, 9),
        pages,
        fault(2, 'off'),
        heal(8, 'off'),
      ),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        2200,
      ],
      "missedLimits": [
        {
          "byMs": 150,
          "from": 1990,
          "to": 2200,
        },
        {
          "byMs": 150,
          "from": 1800,
          "to": 2200,
        },
      ],
      "verdict": "fail",
      "why": "expected no gap longer than 50 ms (readGap); the TCP probe of vip got no answer for 200 ms ± 110 ms, from 2 s to 2.2 s, after off on primary-node; the HTTPS probe of vip got no answer for 200 ms ± 200 ms, from 2 s to 2.2 s, after off on primary-node",
    }
  `)
  expect(judge('reads-see-no-gap', viewOf({ readGapMs: 0 }, answers(0, 9), pages))).toMatchInlineSnapshot(`
    {
      "at": [],
      "verdict": "unknown",
      "why": "no fault was injected",
    }
  `)
})

test('writes-stall-shorter-than-bound', () => {
  const stalled = (writeStallMs: number) =>
    viewOf(
      { writeStallMs },
      acks(0, 2),
      fault(2, 'cut'),
      lose(2.5, 'a'),
      lose(3.4, 'b'),
      lose(4.3, 'c'),
      acks(5, 9),
      heal(8, 'cut'),
    )
  expect(judge('writes-stall-shorter-than-bound', stalled(4000))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        5000,
      ],
      "verdict": "pass",
      "why": "the longest time without an acknowledged account was 3 s, from 2 s to 5 s; limit 4 s (writeStall), 75 % of it used",
    }
  `)
  expect(judge('writes-stall-shorter-than-bound', stalled(2000))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        5000,
      ],
      "missedLimits": [
        {
          "byMs": 300,
          "from": 2000,
          "to": 5000,
        },
      ],
      "verdict": "fail",
      "why": "expected an acknowledged account at least every 2 s (writeStall); no account was acknowledged for 3 s, from 2 s to 5 s, after cut on primary-node",
    }
  `)
  expect(
    judge(
      'writes-stall-shorter-than-bound',
      viewOf({ writeStallMs: 2000 }, acks(0, 2), fault(2, 'cut'), acks(6, 9), heal(8, 'cut')),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        8100,
      ],
      "verdict": "unknown",
      "why": "clients did not write throughout cut on primary-node, from 2 s to 8.1 s",
    }
  `)
})

test.for<[string, number, number, string]>([
  ['is too short to hide a stall', 6, 45_000, 'pass'],
  ['could hide a stall over the limit', 6, 1500, 'unknown'],
  ['could hide an outage within the limit', 7.5, 45_000, 'unknown'],
])('a pause of the clients that %s', ([, resumed, writeStallMs, verdict]) => {
  const view = viewOf({ writeStallMs }, acks(0, 4), fault(2, 'cut'), acks(resumed, 12), heal(10, 'cut'))
  expect(judge('writes-stall-shorter-than-bound', view).verdict).toBe(verdict)
})

test('every-fault-proven-and-healed', () => {
  expect(judge('every-fault-proven-and-healed', viewOf({}, fault(2, 'cut'), heal(8, 'cut')))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
        2100,
        8000,
        8100,
      ],
      "verdict": "pass",
      "why": "the fault was proven and proven healed: cut on primary-node (at 2.1 s, at 8.1 s)",
    }
  `)
  const ended = {
    ...viewOf({}, fault(2, 'cut')),
    end: { t: 9000, type: 'scenario' as const, scenario: 's', phase: 'end' as const },
  }
  expect(judge('every-fault-proven-and-healed', ended)).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
      ],
      "verdict": "fail",
      "why": "expected every fault to be healed before the scenario ended; cut on primary-node was not: requested at 2 s, proven at 2.1 s",
    }
  `)
  expect(judge('every-fault-proven-and-healed', viewOf({}, fault(2, 'cut')))).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
      ],
      "verdict": "unknown",
      "why": "cut on primary-node, requested at 2 s: it was never healed, it was never proven healed",
    }
  `)
  expect(
    judge(
      'every-fault-proven-and-healed',
      viewOf({}, phase(2, 'cut', 'requested'), heal(8, 'cut'), phase(9, 'cut', 'proven')),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        2000,
      ],
      "verdict": "unknown",
      "why": "cut on primary-node, requested at 2 s: it was healed at 8 s, before it was proven at 9 s",
    }
  `)
})

test('nothing-left-behind', () => {
  const before = [nodeState(primary, 'before', 0), nodeState(secondary, 'before', 0)]
  const after = (change: object) => {
    const event = nodeState(primary, 'after', 9000) as { value: object }
    return [{ ...event, value: { ...event.value, ...change } } as HistoryEvent, nodeState(secondary, 'after', 9000)]
  }
  const view = (change: object) => viewOf({}, before, fault(2, 'cut'), heal(8, 'cut'), after(change))
  expect(judge('nothing-left-behind', view({}))).toMatchInlineSnapshot(`
    {
      "at": [
        9000,
      ],
      "verdict": "pass",
      "why": "no leaked state on primary-node and secondary-node",
    }
  `)
  expect(
    judge(
      'nothing-left-behind',
      view({
        constraints: ['cli-ban-web-on-primary-node'],
        maintenance: true,
        power: 'off',
        clockOffsetMs: 61_000,
        addresses: [],
      }),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        0,
        9000,
      ],
      "verdict": "fail",
      "why": "expected primary-node to be the same at 9 s as at 0 ms; addresses: removed 10.1.0.5, 10.2.0.4; cluster constraints: added cli-ban-web-on-primary-node; maintenance was false and is now true; and 2 more",
    }
  `)
  expect(judge('nothing-left-behind', view({ stoppedProcesses: undefined }))).toMatchInlineSnapshot(`
    {
      "at": [
        9000,
      ],
      "verdict": "unknown",
      "why": "primary-node: stoppedProcesses was not recorded after the scenario",
    }
  `)
})

test('slots of a database that was not read before are none that came', () => {
  const audit = (at: 'before' | 'after', slots: string[] | null): HistoryEvent => {
    const event = nodeState(primary, at, at === 'before' ? 0 : 9000) as { value: object }
    return { ...event, value: { ...event.value, slots } } as HistoryEvent
  }
  const verdict = (was: string[] | null, is: string[] | null): string =>
    judge(
      'nothing-left-behind',
      viewOf({}, [nodeState(secondary, 'before', 0)], [audit('before', was)], fault(2, 'cut'), heal(8, 'cut'), [
        audit('after', is),
        nodeState(secondary, 'after', 9000),
      ]),
    ).verdict
  expect([verdict(null, ['old']), verdict(null, null), verdict(['old'], ['old']), verdict([], ['new'])]).toEqual([
    'pass',
    'pass',
    'pass',
    'fail',
  ])
})

test('load-high-enough never fails', () => {
  const host = (lateMs: number) => sampleSeries(0, 9, 1000, seconds => sample(seconds, 'host', { lateMs, load: 1 }))
  expect(
    judge(
      'load-high-enough',
      viewOf({ loadPerSecond: 5, hostLateMs: 20 }, acks(0, 9), host(2), fault(3, 'cut'), heal(4, 'cut')),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [],
      "verdict": "pass",
      "why": "10.2 accounts were acknowledged per second without a fault (81 in 7.91 s); minimum 5 (minWriteRate)",
    }
  `)
  expect(
    judge(
      'load-high-enough',
      viewOf({ loadPerSecond: 20, hostLateMs: 20 }, acks(0, 9), host(50), fault(3, 'cut'), heal(4, 'cut')),
    ),
  ).toMatchInlineSnapshot(`
    {
      "at": [
        4000,
      ],
      "gaps": [
        "write-rate",
      ],
      "verdict": "unknown",
      "why": "expected a rate of at least 20 (minWriteRate); 10.2 accounts were acknowledged per second without a fault (81 in 7.91 s); the test host was overloaded: probes ran at least 50 ms late in 5 % of the seconds; limit 20 ms (probeDelay)",
    }
  `)
  expect(judge('load-high-enough', viewOf({ loadPerSecond: 5 }, acks(4, 9), fault(3, 'cut'), heal(4, 'cut'))))
    .toMatchInlineSnapshot(`
    {
      "at": [
        3000,
      ],
      "verdict": "unknown",
      "why": "no account was acknowledged in the 2 s before cut on primary-node, so it did not hit a cluster under load",
    }
  `)
})

test('a fault that comes while writes still stall hits a cluster under load, where it need not have settled', () => {
  const verdict = (checks, ...between) => {
    const faults = [fault(5, 'cut'), heal(8, 'cut'), fault(15, 'again'), heal(18, 'again')]
    const view = viewOf({ loadPerSecond: 2 }, acks(0, 5), ...faults, ...between, acks(19, 25))
    return judge('load-high-enough', { ...view, begin: { t: 0, promises: checks } }).verdict
  }
  const asked = refuse(14, 'stalled')
  expect(verdict([], asked)).toBe('pass')
  expect(verdict(['cluster-converges'], asked)).toBe('unknown')
  // Nobody asked; and writes had come back, and stall for another reason.
  expect(verdict([])).toBe('unknown')
  expect(verdict([], acks(9, 11), asked)).toBe('unknown')
})

test('checks that consist of assertions', () => {
  const page = step(3, 'the page of a healthy cluster', 'gui-as-documented', 'pass', 'the document')
  const verdicts = (...events: HistoryEvent[][]) => judgeScenario(viewOf({}, ...events), ['gui-as-documented'])
  expect(verdicts(page)).toMatchInlineSnapshot(`
    [
      {
        "at": [
          3000,
        ],
        "check": "gui-as-documented",
        "verdict": "pass",
        "why": "the only assertion held: the page of a healthy cluster",
      },
    ]
  `)
  expect(verdicts(page, step(5, 'the page while degraded', 'gui-as-documented', 'fail', 'cluster Normal')))
    .toMatchInlineSnapshot(`
    [
      {
        "at": [
          5000,
        ],
        "check": "gui-as-documented",
        "verdict": "fail",
        "why": "the page while degraded: expected the document; observed cluster Normal (at 5 s)",
      },
    ]
  `)
  expect(verdicts(page, step(5, 'the page while degraded', 'gui-as-documented', 'unknown', 'could not look')))
    .toMatchInlineSnapshot(`
    [
      {
        "at": [
          5000,
        ],
        "check": "gui-as-documented",
        "verdict": "unknown",
        "why": "the page while degraded: expected the document; observed could not look (at 5 s)",
      },
    ]
  `)
  expect(verdicts()).toMatchInlineSnapshot(`
    [
      {
        "at": [],
        "check": "gui-as-documented",
        "verdict": "unknown",
        "why": "the scenario did not reach an assertion for this check",
      },
    ]
  `)
})

test('an assertion that failed is never lost, whichever checks the scenario lists', () => {
  const view = viewOf(
    {},
    ack(1, 17),
    readAll(2, [17]),
    step(3, 'nobody serves the VIP', 'nothing-stale-promoted', 'fail', 'answered'),
    step(4, 'licences are kept', 'licences-are-kept', 'fail', '3 of 4'),
  )
  expect(judgeScenario(view)).toMatchInlineSnapshot(`
    [
      {
        "at": [
          2000,
        ],
        "check": "no-acknowledged-account-lost",
        "verdict": "pass",
        "why": "every acknowledged account is stored once, and no refused one is: 1 acknowledged, 0 refused, 0 without a clear answer; read back through vip, primary-node, secondary-node",
      },
      {
        "at": [
          3000,
        ],
        "check": "nothing-stale-promoted",
        "verdict": "fail",
        "why": "nobody serves the VIP: expected the document; observed answered (at 3 s)",
      },
      {
        "at": [
          4000,
        ],
        "check": "licences-are-kept",
        "verdict": "fail",
        "why": "licences are kept: expected the document; observed 3 of 4 (at 4 s)",
      },
    ]
  `)
})
