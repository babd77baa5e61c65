// Tests the Expressway checks, which compare what peers report with the primary's changes and with the faults.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../../harness/check.ts'
import { judgeBy } from '../../../../../harness/checks/judge.ts'
import { closePorts } from '../../../../../harness/faults/network/close-ports.ts'
import { isolate } from '../../../../../harness/faults/network/isolate.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { expresswayChecks } from '../../../../../harness/systems/expressway/checks/index.ts'
import { highestOf } from '../../../../../harness/systems/expressway/probes/console.ts'
import { every, frame, inOrder, type Fault } from '../../../checks/small-clusters.ts'

const nodes = ['expc01', 'expc02']
const until = 80
const limits = { copyMs: 15_000, alarmsMs: 10_000 }
const lost: Fault = { fault: 'close-ports', effect: 'hurt', node: 'expc02', from: 20, to: 40 }
const closed = (...ports) => ({ title: closePorts('expc02', ports).title })

function verdicts(check: string, history: HistoryEvent[]): string {
  const checks = expresswayChecks.filter(({ name }) => name === check)
  return scenariosOf(history)
    .flatMap(view => judgeBy(checks, view))
    .map(({ verdict, why }) => `${verdict}: ${why}`)
    .join('\n')
}

interface Story {
  faults?: Fault[]
  /** of expc02, by the time in seconds */
  inTouch?: (s: number) => boolean
  /** the number of the last setting that expc02 has; undefined if its deny list is unreadable */
  has?: (s: number) => number | undefined
  alarms?: (s: number) => string[]
  /** whether the alarms and peers of expc02 are unreadable */
  unread?: (s: number) => boolean
  /** in seconds */
  setUntil?: number
}

/** The primary takes a setting each second. */
function judged(
  check: string,
  { faults = [], inTouch = () => true, has, alarms = () => [], unread, setUntil = until }: Story,
): string {
  const history = inOrder([
    ...frame({ nodes, faults, until, promises: [check], bounds: limits }),
    ...every(1000, setUntil, (t): HistoryEvent => ({
      t,
      type: 'op',
      id: Math.round(t),
      client: 'administrators-1',
      f: 'set',
      phase: 'ok',
      node: 'expc01',
      value: `hw-run-${String(Math.floor(t / 1000)).padStart(6, '0')}`,
    })),
    ...nodes.flatMap(node =>
      every(3000, until, (t): HistoryEvent => {
        const s = t / 1000
        const peers = { 'expc01.apolo.local': inTouch(s), 'expc02.apolo.local': true }
        const number = node === 'expc02' && has ? has(s) : Math.floor(s)
        return {
          t,
          type: 'sample',
          probe: 'console',
          node,
          tookMs: 500,
          value: {
            alarms: node === 'expc02' ? alarms(s) : [],
            peers,
            ...(number !== undefined && { has: { 'hw-run-': number } }),
            ...(node === 'expc02' && unread?.(s) && { alarms: [], peers: {}, unread: ['alarms', 'peers'] }),
          },
        }
      }),
    ),
  ])
  return verdicts(check, history)
}

const copied = (s: number): number => Math.floor(s / 10) * 10

test('a connected peer is at most one replication cycle behind', () => {
  const keepUp = (story: Story): string => judged('joined-peers-keep-up', story)
  const apart = (s: number): boolean => s > 27 && s < 42
  expect({
    'it copies every 10 s': keepUp({ has: copied }),
    'it is apart for a while, and says so': keepUp({
      faults: [lost],
      inTouch: s => !apart(s),
      has: s => (s > 20 && s < 52 ? 20 : copied(s)),
    }),
    'only its gatekeeper is connected for a while': keepUp({
      faults: [{ ...lost, ...closed('tcp 4372'), to: 55 }],
      has: s => (s > 20 && s < 60 ? 20 : copied(s)),
    }),
    'it is apart for good, and says that it is not': keepUp({ faults: [lost], has: s => Math.min(copied(s), 20) }),
    'it never reports that it is connected': keepUp({ inTouch: () => false, has: copied }),
  }).toMatchInlineSnapshot(`
    {
      "it copies every 10 s": "pass: in 22 samples, each connected peer had what expc01 had acknowledged; limit 15 s (replicationLag)",
      "it is apart for a while, and says so": "pass: in 10 samples, each connected peer had what expc01 had acknowledged; limit 15 s (replicationLag)",
      "it is apart for good, and says that it is not": "fail: expected expc02 to have what expc01 acknowledged 15 s earlier, as the console of expc02 showed them connected throughout; it lacked hw-run-41 at 57.2 s (17.1 s after close-ports on expc02 was proven healed at 40.1 s); limit 15 s (replicationLag)",
      "it never reports that it is connected": "unknown: expc02 was never seen connected to the primary for 15 s",
      "only its gatekeeper is connected for a while": "pass: in 5 samples, each connected peer had what expc01 had acknowledged; limit 15 s (replicationLag)",
    }
  `)
})

test('an unreadable sample neither clears an alarm nor passes a check', () => {
  const story = {
    faults: [lost],
    alarms: (s: number) => (s > 22 && s < 45 ? ['20004'] : []),
    unread: (s: number) => s > 28 && s < 36,
  }
  expect(['alarms-come-once', 'joined-peers-keep-up'].map(check => judged(check, story))).toEqual([
    expect.stringMatching(/^unknown: the alarms on the console of expc02 were unreadable in \d samples$/),
    expect.stringMatching(/^unknown: the peers on the console of expc02 were unreadable in \d samples$/),
  ])
})

test('a peer whose deny list has become unreadable is not known to keep up', () => {
  expect(judged('joined-peers-keep-up', { has: s => (s < 30 ? copied(s) : undefined) })).toMatch(
    /^unknown: the deny list on the console of expc02 was unreadable in \d+ samples$/,
  )
})

test('an alarm is raised once for each fault', () => {
  const once = (story: Story): string => judged('alarms-come-once', story)
  const there = (s: number): string[] => (s > 25 && s < 45 ? ['15015', '20004'] : [])
  expect({
    'it comes and goes with its cause': once({ faults: [lost], alarms: there }),
    'it comes and goes by itself': once({ faults: [lost], alarms: s => (s % 12 < 6 ? there(s) : []) }),
    'it comes without a cause': once({ alarms: there }),
  }).toMatchInlineSnapshot(`
    {
      "it comes and goes by itself": "fail: the console of expc02 raised alarm 20004 again at 36.2 s, with no fault or heal since it was raised at 27.2 s",
      "it comes and goes with its cause": "pass: no spurious alarm among the 1 raised",
      "it comes without a cause": "fail: the console of expc02 raised alarm 20004 at 27.2 s, before the first fault",
    }
  `)
})

/** The registration of expc02's SIP endpoint, and the calls of expc01's. */
function served(
  registered: (s: number) => boolean,
  called: (s: number, to: string) => number = () => 200,
  forgottenAt = -1,
): string {
  const sample = { type: 'sample', tookMs: 20 } as const
  const history = inOrder([
    ...frame({
      nodes,
      faults: [{ ...lost, fault: 'power-off', effect: 'off' }],
      until,
      promises: ['endpoints-are-served'],
      bounds: { endpointsMs: 15_000 },
    }),
    ...every(2000, until, (t): HistoryEvent => ({
      ...sample,
      t,
      probe: 'registration',
      node: 'expc01',
      value: { at: 'expc01', ...(Math.floor(t / 2000) === forgottenAt / 2 ? { forgottenBy: 'expc01' } : {}) },
    })),
    ...every(2000, until, (t): HistoryEvent => ({
      ...sample,
      t,
      probe: 'registration',
      node: 'expc02',
      ...(registered(t / 1000) ? { value: { at: 'expc01' } } : { error: 'no peer registers it: expc02 timeout' }),
    })),
    ...nodes.flatMap(node =>
      every(2000, until, (t): HistoryEvent => ({
        ...sample,
        t,
        probe: 'call',
        node,
        value: { through: 'expc01', to: calleeOf(t), status: called(t / 1000, calleeOf(t)) },
      })),
    ),
  ])
  return verdicts('endpoints-are-served', history)
}

/** Those of both peers in turn. */
function calleeOf(t: number): string {
  return nodes[Math.floor(t / 2000) % 2] ?? ''
}

test('SIP endpoints fail over to another peer', () => {
  const verdict = (...story: Parameters<typeof served>): string => served(...story).split(':')[0] ?? ''
  const always = (): boolean => true
  expect({
    'soon after the loss': verdict(s => s < 20 || s > 25),
    'not before the peer is back': verdict(s => s < 20 || s > 41),
    'one call is lost': verdict(always, s => (s > 60 && s < 62 ? 404 : 200)),
    'one cannot be called for a while, though nothing is done': verdict(always, s => (s > 60 && s < 72 ? 404 : 200)),
    'the peer that is left loses a registration': verdict(always, () => 200, 26),
    'the endpoints of one peer can never be called': verdict(always, (_, to) => (to === 'expc02' ? 404 : 200)),
  }).toEqual({
    'soon after the loss': 'pass',
    'not before the peer is back': 'fail',
    'one call is lost': 'pass',
    'one cannot be called for a while, though nothing is done': 'fail',
    'the peer that is left loses a registration': 'fail',
    'the endpoints of one peer can never be called': 'fail',
  })
})

test('a slow page that shows the next fault does not count as an unhealthy cluster before it', () => {
  const converges = (tookMs: number): string => {
    const peers = { 'expc01.apolo.local': true, 'expc02.apolo.local': true }
    const sample = { type: 'sample', value: { alarms: [], peers, has: {}, database: true, cluster: 'same' } } as const
    const history = inOrder([
      ...frame({
        nodes,
        faults: [lost, { ...lost, from: 60, to: 65 }],
        until,
        promises: ['cluster-converges'],
        bounds: { convergenceMs: 25_000 },
      }),
      ...nodes.flatMap(node => [
        ...every(3000, until, (t): HistoryEvent => ({ ...sample, t, probe: 'console', node, tookMs: 100 })),
        ...every(5000, 55, (t): HistoryEvent => ({ ...sample, t, probe: 'page', node, tookMs: 800 })),
        ...every(5000, 10, (t): HistoryEvent => ({ ...sample, t: t + 66_000, probe: 'page', node, tookMs: 800 })),
      ]),
      ...[59_400, 59_500].map(t => ({
        ...sample,
        t,
        probe: 'page',
        node: 'expc02',
        tookMs,
        value: { ...sample.value, alarms: ['20006'] },
      })),
    ])
    return verdicts('cluster-converges', history).split(':')[0] ?? ''
  }
  expect([converges(800), converges(100)]).toEqual(['pass', 'fail'])
})

test('the loss of a peer drops no call through another peer', () => {
  const verdict = (node: string, over: number): string => {
    const history = inOrder([
      ...frame({
        nodes,
        faults: [{ ...lost, fault: 'power-off', effect: 'off' }],
        until,
        promises: ['running-calls-go-on'],
      }),
      ...nodes.flatMap(each =>
        every(2000, until, (t): HistoryEvent => {
          const isOver = each === node && Math.floor(t / 2000) === over / 2000
          return {
            type: 'sample',
            tookMs: 20,
            t,
            probe: 'long-call',
            node: each,
            value: isOver ? { state: 'over', by: '481' } : { state: 'goes on' },
          }
        }),
      ),
    ])
    return verdicts('running-calls-go-on', history)
  }
  expect([verdict('expc01', -1), verdict('expc02', 26_000), verdict('expc01', 26_000)]).toMatchInlineSnapshot(`
    [
      "pass: no call was dropped while its peer had no fault",
      "pass: no call was dropped while its peer had no fault",
      "fail: expected the call through expc01 to continue, as that peer had no fault; it was dropped at 26.2 s (481; 6.11 s after power-off on expc02 was proven at 20.1 s)",
    ]
  `)
})

test('finds the highest setting number of each workload', () => {
  expect(highestOf(['hw-a-000007', 'hw-a-000010', 'hw-b-000002', 'hw-seed-before', 'hw-7'])).toEqual({
    'hw-a-': 10,
    'hw-b-': 2,
  })
})

test('settings that are deleted after the last write do not count as missing', () => {
  const story = (at: number) => ({ has: (s: number): number => (s > at ? 0 : copied(s)), setUntil: 50 })
  expect(judged('joined-peers-keep-up', story(56)).split(':')[0]).toBe('pass')
  expect(judged('joined-peers-keep-up', story(40)).split(':')[0]).toBe('fail')
})

test('console and web UI may name the peers differently, and need not list the peer itself', () => {
  const agree = (console: Record<string, boolean>, page: Record<string, boolean>): string => {
    const observe = (probe: string, peers: Record<string, boolean>) =>
      nodes.flatMap(node =>
        every(3000, until, (t): HistoryEvent => ({
          t,
          type: 'sample',
          probe,
          node,
          tookMs: 100,
          value: { alarms: [], peers, database: true, cluster: 'same' },
        })),
      )
    const history = inOrder([
      ...frame({ nodes, faults: [lost], until, promises: ['views-agree'], bounds: { viewsAgreeMs: 10_000 } }),
      ...observe('console', console),
      ...observe('page', page),
    ])
    return verdicts('views-agree', history).split(':')[0] ?? ''
  }
  const page = { 'expc01.apolo.local': true, 'expc02.apolo.local': true, 'expc03.apolo.local': true }
  expect({
    'addresses that nobody knows': agree({ '10.1.1.2': true, '10.1.1.3': true }, page),
    'one of them is lost by the console alone': agree({ '10.1.1.2': true, '10.1.1.3': false }, page),
    'and by both': agree({ '10.1.1.2': true, '10.1.1.3': false }, { ...page, 'expc03.apolo.local': false }),
  }).toEqual({
    'addresses that nobody knows': 'pass',
    'one of them is lost by the console alone': 'fail',
    'and by both': 'pass',
  })
})

test('a console may disagree only during a partition that spares the gatekeepers', () => {
  /** From 20 s to that second the page of expc01 has lost expc02, and its console has not. */
  const agree = (fault: Partial<Fault>, toS = 40): string => {
    const samples = ['console', 'page'].flatMap(probe =>
      nodes.flatMap(node =>
        every(3000, until, (t): HistoryEvent => {
          const isLost = probe === 'page' && node === 'expc01' && t > 20_000 && t < toS * 1000
          const peers = { expc01: true, expc02: !isLost }
          return { t, type: 'sample', probe, node, tookMs: 100, value: { alarms: [], peers } }
        }),
      ),
    )
    const faults = [{ ...lost, ...fault }]
    const framed = frame({ nodes, faults, until, promises: ['views-agree'], bounds: { viewsAgreeMs: 10_000 } })
    return verdicts('views-agree', inOrder([...framed, ...samples])).split(':')[0] ?? ''
  }
  const cut = direction => ({ fault: 'isolate', effect: 'cut-off', title: isolate('expc02', { direction }).title })
  expect({
    "the databases' port": agree(closed('tcp 4372')),
    'it hears nobody': agree(cut('in')),
    'it is not heard': agree(cut('out')),
    'long after that': agree(cut('in'), 60),
    'all ports': agree(closed('tcp 4372', 'udp 1719')),
    'a whole cut': agree(cut('both')),
  }).toEqual({
    "the databases' port": 'pass',
    'it hears nobody': 'pass',
    'it is not heard': 'pass',
    'long after that': 'fail',
    'all ports': 'fail',
    'a whole cut': 'fail',
  })
})

test('a setting that a peer lacks is lost, unless the scenario ended during an upgrade', () => {
  const check = 'no-acknowledged-setting-lost'
  const op = (s: number, f: string, node: string, value: unknown): HistoryEvent[] =>
    (['invoke', 'ok'] as const).map((phase, n) => ({
      t: 1000 * s + n,
      type: 'op',
      id: s,
      client: 'a',
      f,
      node,
      phase,
      value,
    }))
  const after = (upgraded: string[], onPrimary = ['one']): string => {
    const faults = upgraded.map((node, n): Fault => ({
      fault: `new-${node}`,
      effect: 'upgraded',
      node,
      from: 20 + 10 * n,
      to: 25 + 10 * n,
    }))
    const ops = [
      ...op(5, 'set', 'expc01', 'one'),
      ...op(70, 'get', 'expc01', onPrimary),
      ...op(71, 'get', 'expc02', []),
    ]
    return verdicts(
      check,
      inOrder([...frame({ nodes, faults, until, promises: [check], bounds: limits }), ...ops]),
    ).replace(/:.*/s, '')
  }
  expect([after([]), after(['expc01']), after(['expc01'], []), after(nodes)]).toEqual([
    'fail',
    'unknown',
    'fail',
    'fail',
  ])
})
