// The generic checks, given the facts of peers that all serve and hold nothing alone: one, two and six of them.
import { expect, test } from 'vitest'
import { scenariosOf, type Check } from '../../../harness/check.ts'
import { clusterConverges } from '../../../harness/checks/recovery/cluster-converges.ts'
import { everyFaultProvenAndHealed } from '../../../harness/checks/recovery/every-fault-proven-and-healed.ts'
import { judgeBy } from '../../../harness/checks/judge.ts'
import { noLogErrors } from '../../../harness/checks/recovery/no-log-errors.ts'
import { noSporadicReadErrors } from '../../../harness/checks/availability/no-sporadic-read-errors.ts'
import { noDataLoss } from '../../../harness/checks/data/no-data-loss.ts'
import { noLeakedState, sameList } from '../../../harness/checks/recovery/no-leaked-state.ts'
import { outageWithinLimit } from '../../../harness/checks/availability/outage-within-limit.ts'
import { analyzeEndpoints } from '../../../harness/checks/analysis/availability.ts'
import { isRecord, nodesOf, readingsOf } from '../../../harness/checks/analysis/evidence.ts'
import { outOfReach } from '../../../harness/checks/analysis/windows.ts'
import { noReadOutage } from '../../../harness/checks/availability/no-read-outage.ts'
import { noRecoveryOutage } from '../../../harness/checks/availability/no-recovery-outage.ts'
import { missingSamples, viewOf, consistentStatus } from '../../../harness/checks/status/consistent-status.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { cutApart, peer, peerLost, tellPeers, type PeerStory } from './peers.ts'

const read = value => (isRecord(value) && Array.isArray(value.active) ? value : undefined)
const said = (view, probe) => nodesOf(view).map(name => ({ name, ...readingsOf(view, { probe, node: name }, read) }))
const endpoints = analyzeEndpoints(view =>
  nodesOf(view).map(node => ({ name: 'web', called: node, node, http: 'https', gapMs: { tcp: 1000, http: 5000 } })),
)
const gapMs = 15_000
const statement = ''
const surfaces = view => [
  ...said(view, 'page').map(page => ({ ...page, surface: `the page of ${page.name}` })),
  ...said(view, 'console').map(console => ({ ...console, surface: `the console of ${console.name}` })),
]

const checks: Check[] = [
  noDataLoss({
    name: 'no-acknowledged-setting-lost',
    statement,
    writes: { create: 'set', read: 'get', thing: 'setting' },
    readers: nodesOf,
  }),
  outageWithinLimit({ statement, doors: endpoints }),
  noRecoveryOutage({ door: 'a peer', doors: endpoints }),
  noSporadicReadErrors({ door: 'a peer', doors: endpoints }),
  noReadOutage({ door: 'the other peers', doors: endpoints }),
  consistentStatus({
    statement,
    agreed: 'page and console of each peer agree on who is active',
    applies: () => true,
    questions: view =>
      nodesOf(view).map(name => ({
        what: `whom ${name} calls active`,
        views: surfaces(view)
          .filter(surface => surface.name === name)
          .map(({ surface, readings }) => viewOf(surface, readings, gapMs, ({ active }) => active.join(' '))),
      })),
    missing: view =>
      surfaces(view).flatMap(({ name, surface, readings }) =>
        missingSamples(view, surface, readings, gapMs, outOfReach(view, name, readings)),
      ),
  }),
  clusterConverges({
    statement,
    probe: 'console',
    limitMs: gapMs,
    wrong: latest => {
      const alone = latest.find(([, status]) => status?.active.length !== latest.length)
      if (alone) return `${alone[0]} did not call every peer active`
      return new Set(latest.map(([, status]) => status.has)).size > 1 ? 'configurations differed' : undefined
    },
    looks: view => ({
      nodes: new Map(said(view, 'console').map(({ name, readings }) => [name, readings])),
      others: [],
      odd: [],
    }),
  }),
  everyFaultProvenAndHealed,
  noLeakedState({ statement, sections: { peers: sameList('peers') } }),
  noLogErrors,
]

const judge = (history: HistoryEvent[]) => scenariosOf(history).flatMap(view => judgeBy(checks, view))
const red = (history: HistoryEvent[]) =>
  Object.fromEntries(judge(history).flatMap(({ check, verdict }) => (verdict === 'pass' ? [] : [[check, verdict]])))

test.each([peerLost(1), peerLost(2), peerLost(6), cutApart])('$scenario: healthy peers pass every check', story => {
  expect(judge(tellPeers(story)).filter(({ verdict }) => verdict !== 'pass')).toEqual([])
})

test('what a lost peer does not serve is no outage; how long it needs to serve again is one', () => {
  const why = (story: PeerStory) =>
    judge(tellPeers(story)).find(({ check }) => check === 'outage-shorter-than-bound')?.why
  expect(why(peerLost(1))).toMatchInlineSnapshot(
    `"the longest outage was 4 s ± 100 ms after power-off on peer-1, seen by the TCP probe of web on peer-1; limit 15 s (outage), 27 % of it used"`,
  )
  expect(why(cutApart)).toMatchInlineSnapshot(
    `"the longest outage was 0 ms ± 100 ms after isolate on peer-2, seen by the TCP probe of web on peer-1; limit 15 s (outage), 0 % of it used"`,
  )
})

const changed =
  (story: PeerStory, ...changes: PeerStory['changes']) =>
  () =>
    tellPeers({ ...story, changes: [...story.changes, ...changes] })
const silent = (story: PeerStory, node: string, from: number, to: number) => () =>
  tellPeers(story).map(event =>
    event.type === 'sample' && event.probe.startsWith('web') && event.node === node && event.t > from && event.t < to
      ? { ...event, value: undefined, error: 'timeout' }
      : event,
  )

test.each([
  {
    what: 'the peer that is left stops to serve with the lost one',
    history: silent(peerLost(2), 'peer-1', 10_000, 14_000),
    becomes: { 'reads-see-no-gap': 'fail' },
  },
  {
    what: 'one of six serves no client while another is lost',
    history: silent(peerLost(6), 'peer-3', 10_000, 32_000),
    becomes: { 'outage-shorter-than-bound': 'fail', 'reads-see-no-gap': 'fail' },
  },
  {
    what: 'a lost peer serves no client for long after it is back',
    history: silent(peerLost(1), 'peer-1', 30_000, 48_000),
    becomes: { 'outage-shorter-than-bound': 'fail' },
  },
  {
    what: 'peers that are cut apart turn clients away',
    history: silent(cutApart, 'peer-2', 10_000, 29_000),
    becomes: { 'outage-shorter-than-bound': 'fail', 'reads-see-no-gap': 'fail' },
  },
  {
    what: 'the returned peer keeps the configuration of before',
    history: changed(peerLost(2), { t: 20, set: peer('peer-1', { has: 2 }) }),
    becomes: { 'cluster-converges': 'fail' },
  },
  {
    what: 'the cut leaves the peers apart for good',
    history: () => tellPeers({ ...cutApart, changes: cutApart.changes.slice(0, 1) }),
    becomes: { 'cluster-converges': 'fail' },
  },
  {
    what: 'the page goes on calling a lost peer active',
    history: () =>
      tellPeers(peerLost(2)).map(event =>
        event.type === 'sample' && event.probe === 'page' && event.node === 'peer-1'
          ? { ...event, value: { active: ['peer-1', 'peer-2'], has: 1 } }
          : event,
      ),
    becomes: { 'views-agree': 'fail' },
  },
  {
    what: 'a setting is lost on one of six peers',
    history: () =>
      tellPeers(peerLost(6)).map(event =>
        event.type === 'op' && event.f === 'get' && event.phase === 'ok' && event.node === 'peer-4'
          ? { ...event, value: ['dns', 'ntp'] }
          : event,
      ),
    becomes: { 'no-acknowledged-setting-lost': 'fail' },
  },
  {
    what: 'no samples at one of the endpoints',
    history: () =>
      tellPeers(peerLost(2)).filter(
        event => !(event.type === 'sample' && event.probe.startsWith('web') && event.node === 'peer-1'),
      ),
    becomes: {
      'outage-shorter-than-bound': 'unknown',
      'recovery-interrupts-nobody': 'unknown',
      'no-read-refused-in-service': 'unknown',
      'reads-see-no-gap': 'unknown',
    },
  },
])('$what', ({ history, becomes }) => {
  expect(red(history())).toEqual(becomes)
})
