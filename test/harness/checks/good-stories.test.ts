// A healthy cluster passes every check of its scenario, however it is broken: no check goes red, or unknown, for a
// good run.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../harness/check.ts'
import {
  convergences,
  judgeScenario,
  scenarioOutages,
  scenarioOutagesByObserver,
} from '../../../harness/systems/checks.ts'
import {
  frozenActive,
  isolatedActive,
  plannedHandover,
  staleStandby,
  standbyLost,
  stories,
  tell,
  type TestHistory,
} from './story.ts'

test.each(stories)('$scenario: every check passes', story => {
  expect(judgeScenario(viewOf(story)).filter(({ verdict }) => verdict !== 'pass')).toEqual([])
})

test('the overlap with a thawed server is reported, but does not fail', () => {
  expect(judgeScenario(viewOf(frozenActive)).find(({ check }) => check === 'one-active-at-a-time')?.why).toMatch(
    /^never two active servers, except for the tolerated overlap with a thawed one from 2[45]\.\d+ s to 25\.\d+ s; evidence: /,
  )
})

test('each location and protocol has its own outage, or 0 if it saw none', () => {
  expect(
    [isolatedActive, standbyLost].flatMap(story =>
      scenarioOutagesByObserver(viewOf(story)).map(({ fault, seenBy, ms }) => [fault, seenBy, Math.round(ms / 1000)]),
    ),
  ).toMatchInlineSnapshot(`
    [
      [
        "isolate",
        "vip-tcp from harness",
        9,
      ],
      [
        "isolate",
        "vip-tcp from client",
        9,
      ],
      [
        "isolate",
        "vip-https from harness",
        9,
      ],
      [
        "isolate",
        "vip-https from client",
        9,
      ],
      [
        "isolate",
        "pings from a client that keeps the VIP in its ARP cache",
        9,
      ],
      [
        "isolate",
        "pings from a client that resolves the VIP by ARP each time",
        9,
      ],
      [
        "isolate",
        "writes",
        11,
      ],
      [
        "power-off",
        "vip-tcp from harness",
        0,
      ],
      [
        "power-off",
        "vip-tcp from client",
        0,
      ],
      [
        "power-off",
        "vip-https from harness",
        0,
      ],
      [
        "power-off",
        "vip-https from client",
        0,
      ],
      [
        "power-off",
        "pings from a client that keeps the VIP in its ARP cache",
        0,
      ],
      [
        "power-off",
        "pings from a client that resolves the VIP by ARP each time",
        0,
      ],
      [
        "power-off",
        "writes",
        3,
      ],
    ]
  `)
})

test('how long it took from the heal to a healthy cluster; null if it was not seen healthy', () => {
  expect(convergences(viewOf(plannedHandover))).toMatchInlineSnapshot(`
    [
      {
        "boundMs": 30000,
        "fault": "ha-stop",
        "ms": 5205,
        "node": "primary-node",
      },
    ]
  `)
  expect(
    convergences(viewOf({ ...plannedHandover, changes: plannedHandover.changes.filter(({ t }) => t !== 29_000) })).map(
      ({ ms }) => ms,
    ),
  ).toEqual([null])
  expect(convergences(viewOf({ ...plannedHandover, bounds: {} }))).toEqual([])
})

test('each outage is measured after its fault, with its error bar', () => {
  expect([plannedHandover, isolatedActive, standbyLost, staleStandby].flatMap(story => scenarioOutages(viewOf(story))))
    .toMatchInlineSnapshot(`
      [
        {
          "affects": "writes",
          "errorMs": 51,
          "fault": "ha-stop",
          "from": 10348.787853628397,
          "id": "stop-1",
          "limitName": "writeStallMs",
          "ms": 2085.6,
          "node": "primary-node",
          "seenBy": "writes",
          "to": 12434.387258173898,
        },
        {
          "affects": "writes",
          "errorMs": 49.2,
          "fault": "isolate",
          "from": 9998.632934062742,
          "id": "cut-1",
          "limitName": "writeStallMs",
          "ms": 10786.6,
          "node": "primary-node",
          "seenBy": "writes",
          "to": 20785.21410383843,
        },
        {
          "affects": "writes",
          "errorMs": 50.6,
          "fault": "power-off",
          "from": 10075.316299917642,
          "id": "off-1",
          "limitName": "writeStallMs",
          "ms": 2934.3,
          "node": "secondary-node",
          "seenBy": "writes",
          "to": 13009.625228126999,
        },
        {
          "affects": "writes",
          "errorMs": 41.5,
          "fault": "isolate",
          "from": 10058.802699755412,
          "id": "cut-1",
          "limitName": "writeStallMs",
          "ms": 2945,
          "node": "primary-node",
          "seenBy": "writes",
          "to": 13003.765872697812,
        },
        {
          "affects": "writes",
          "endedByHeal": true,
          "errorMs": 41.5,
          "fault": "power-off",
          "from": 20069.17093843175,
          "id": "off-1",
          "limitName": "writeStallMs",
          "ms": 17068.3,
          "node": "primary-node",
          "seenBy": "writes",
          "to": 37137.508685267065,
        },
      ]
    `)
})

test('a planned switchover, as every check words it', () => {
  expect(judgeScenario(viewOf(plannedHandover)).map(({ check, why }) => `${check}: ${why}`)).toMatchInlineSnapshot(`
    [
      "one-active-at-a-time: never two active servers; evidence: 826 flight records of primary-node and secondary-node, sql, vip-arp and every answer at the VIP",
      "no-acknowledged-account-lost: every acknowledged account is stored once, and no refused one is: 729 acknowledged, 0 refused, 2 without a clear answer; read back through vip, primary-node, secondary-node",
      "no-write-refused-in-service: failed writes and median response time: healthy 0 of 183, 12 ms; faulted 2 of 9 (22 %), 11 ms; failed-over 0 of 246, 12 ms; rejoining 0 of 102, 13 ms; recovered 0 of 191, 12 ms",
      "no-read-refused-in-service: failed requests and median response time: healthy 0 of 98, 7 ms; faulted 0 of 26, 7 ms; failed-over 0 of 124, 7 ms; rejoining 0 of 54, 7 ms; recovered 0 of 112, 7 ms",
      "replication-runs-from-active-to-standby: the active server streamed to the standby over the heartbeat network at all 2 fault-free checkpoints: primary-node at 10 s, secondary-node at 41.46 s",
      "views-agree: all views that were read agree on the active server, cluster health and replication; none lagged longer than 8 s (statusLag)",
      "no-automatic-failback: each change of the active server followed a fault: primary-node → secondary-node at 10.4 s (ha-stop on primary-node)",
      "standby-serves-no-gui: while not active primary-node refused 112 connections, secondary-node refused 28 connections; active servers accepted 166",
      "cluster-converges: healthy again at most 5.21 s after the heal; limit 30 s (convergence), 17 % of it used",
      "every-fault-proven-and-healed: the fault was proven and proven healed: ha-stop on primary-node (at 11 s, at 28 s)",
      "nothing-left-behind: no leaked state on primary-node and secondary-node",
      "logs-tell-no-bad-news: no fatal line and no unexpected error in the logs of primary-node: journal; secondary-node: journal",
      "load-high-enough: 19.6 accounts were acknowledged per second without a fault (417 in 21.25 s); minimum 5 (minWriteRate)",
      "outage-shorter-than-bound: the longest outage was 100 ms ± 10 ms after ha-stop on primary-node, seen by the TCP probe of vip; limit 15 s (outage: T2 8 s, promotion 4 s, slack), 1 % of it used",
      "recovery-interrupts-nobody: nothing interrupted clients after the heal",
      "writes-stall-shorter-than-bound: the longest time without an acknowledged account was 2.14 s, from 10.3 s to 12.43 s; limit 15 s (writeStall), 14 % of it used",
      "vip-announced-after-takeover: secondary-node announced the VIP at 10.41 s, 13 ms after taking it; the old owner sent no frame afterwards",
      "console-as-documented: the only assertion held: the cluster settles",
    ]
  `)
})

test('a standby that is behind stays what it is, as its checks word it', () => {
  const verdicts = judgeScenario(viewOf(staleStandby), [
    'nothing-stale-promoted',
    'writes-stall-shorter-than-bound',
    'no-automatic-failback',
  ])
  expect(verdicts.map(({ check, why }) => `${check}: ${why}`)).toMatchInlineSnapshot(`
    [
      "nothing-stale-promoted: the standby was 140 acknowledged accounts behind and was not promoted from 20.15 s to 30 s while primary-node was down (power-off on primary-node)",
      "writes-stall-shorter-than-bound: the longest time without an acknowledged account was 7.14 s, from 30 s to 37.14 s; limit 15 s (writeStall), 48 % of it used",
      "no-automatic-failback: primary-node held the VIP all the time",
    ]
  `)
})

function viewOf(story: TestHistory) {
  const [view] = scenariosOf(tell(story))
  if (!view) throw new Error('the story has no scenario')
  return view
}
