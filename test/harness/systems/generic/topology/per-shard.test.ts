// With shards, outages, replication and the replicas' data are judged within each service's nodes.
import { describe, expect, test } from 'vitest'
import { scenariosOf, type ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { genericChecks } from '../../../../../harness/systems/generic/checks/index.ts'
import { syncedItemsOf } from '../../../../../harness/systems/generic/inspections/by-shard.ts'
import { placesFor } from '../../../../../harness/systems/generic/inspections/named-check.ts'
import { Sources } from '../../../../../harness/systems/generic/inspections/sources.ts'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { directionNow } from '../../../../../harness/systems/generic/replication/expectation.ts'
import { generic } from '../../../../../harness/systems/generic/system.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { CommandWriter } from '../../../../../harness/systems/generic/records.ts'
import { readTargetText } from '../../../../../app/targets/target-file.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { sample, sampleSeries } from '../../../checks/literal.ts'
import { checkOf, said, write } from '../../../checks/operations.ts'
import { hit, stored, writes } from '../replication/replicated.ts'
import { storedId } from '../../../../../harness/history/stored-ids.ts'
import { machine } from '../trio.ts'

const names = ['a1', 'a2', 'b1', 'b2', 'other']

const target = readTargetText(
  Buffer.from(`name: lab
system: generic
nodes: [${names.map((name, index) => `{ name: ${name}, ${machine(index)} }`).join(', ')}]
endpoints: { kv: { command: ask $HAYWIRE_ADDRESS, nodes: primary } }
services: { a: { nodes: [a1, a2] }, b: { nodes: [b1, b2] } }
onNodes:
  isPrimary: test $HAYWIRE_NODE = a1 || test $HAYWIRE_NODE = b1
  replicatesFrom: case $HAYWIRE_NODE in a2) echo a1;; b2) echo b1;; other) exit 9;; esac
  read: case $HAYWIRE_NODE in a?) echo r1;; b?) echo r2;; *) exit 9;; esac
clientCommands: { write: 'true', read: echo r1 r2 }
inSync: { slots: { command: slots }, users: { command: users, on: [a1, b1] } }`),
  'lab.yaml',
) as GenericTarget

type Events = (HistoryEvent | HistoryEvent[])[]

/** b1 loses power from 10 s to 40 s, and b2 takes over at 19 s. */
function viewOf(...events: Events): ScenarioView {
  const nodes = names.map(name => ({ name, addresses: {} }))
  const noted = {
    name: 'lab',
    system: 'described',
    twin: false,
    lacks: ['recorder', 'majority'],
    nodes,
    ...generic.noted?.(target),
  }
  const clock = { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' }
  const bounds = { convergenceMs: 30_000, outageMs: 20_000, writeStallMs: 5000, recoveryGapMs: 1500, loadPerSecond: 1 }
  const history: HistoryEvent[] = [
    { t: 0, type: 'run', run: 'r', target: noted, bounds, seed: 1, clock },
    ...hit(10, 40, 'b1'),
    ...names.flatMap(node => whileOn(node, t => sample(t, 'word', wordOf(node, t), { node }))),
    ...events.flat(),
    { t: 100_000, type: 'step', step: 'settled', phase: 'end', title: 'settled', stage: 'settle' },
  ]
  return scenariosOf(history.sort((one, other) => one.t - other.t))[0] as ScenarioView
}

function whileOn(node: string, at: (seconds: number) => HistoryEvent): HistoryEvent[] {
  return sampleSeries(0, 100, 1000, at).filter(({ t }) => node !== 'b1' || t < 10_000 || t >= 40_000)
}

function wordOf(node: string, t: number): object {
  const isPrimary = node === 'a1' || (node === 'b1' && t < 10) || (node === 'b2' && t >= 19)
  return { holds: node === 'a1', whole: true, services: node === 'other' ? {} : { [node.slice(0, 1)]: isPrimary } }
}

const judged = (check: string, ...events: Events): string =>
  said(checkOf(genericChecks, storedId('check', check)).judge(viewOf(...events)))

describe('outages', () => {
  const probes = ['a', 'b'].flatMap(shard =>
    sampleSeries(0, 100, 1000, t => {
      const served = sample(t, `kv@${shard}-command`, { replied: true }, { from: 'harness', tookMs: 1 })
      return shard === 'b' && t > 10 && t < 20 ? { ...served, value: undefined, error: 'refused' } : served
    }),
  )
  /** Five writes a second. */
  const load = (fails: (seconds: number, index: number) => boolean): HistoryEvent[] =>
    Array.from({ length: 500 }, (_, index) =>
      write(index / 5, `r${index}`, fails(index / 5, index) ? 'fail' : 'ok'),
    ).flat()
  const ofShard = (t: number, index: number): boolean => t > 10 && t < 20 && index % 3 === 0

  test('one shard that refuses clients is the outage of that service, for reads and for writes', () => {
    const { outages, sightings = [] } =
      checkOf(genericChecks, storedId('check', 'outage-within-limit')).measure?.(viewOf(probes, load(ofShard))) ?? {}
    expect(outages).toMatchObject([{ service: 'b' }])
    expect(sightings.map(({ seenBy, service, ms }) => [seenBy, service, Math.floor(ms / 1000)])).toEqual([
      ['kv@a-command from harness', undefined, 0],
      ['kv@b-command from harness', 'b', 9],
      ['writes', 'b', 9],
    ])
  })

  test("the limit for writes applies to that shard's failover, although others acknowledge writes", () => {
    expect(judged('write-stall-within-limit', probes, load(ofShard))).toMatch(/^fail: .* in the failover of b/)
  })

  test('the outage goes on if the new primary refuses writes', () => {
    const readOnly = load((t, index) => t > 10 && t < 60 && index % 3 === 0)
    expect(judged('write-stall-within-limit', probes, readOnly)).toMatch(/^fail: .* to 59\.\d+ s, in the failover of b/)
  })

  test.for([
    [2, 'pass'],
    [16, 'unknown'],
  ] as const)(
    'with %i shards, a refusal every 6 s may be one outage only if few writes meet a shard',
    ([count, verdict]) => {
      const view = viewOf(
        probes,
        load((t, index) => t > 20 && t < 40 && index % 30 === 0),
      )
      view.run.target.services.push(...Array.from({ length: count - 2 }, (_, n) => ({ name: `s${n}`, nodes: ['a1'] })))
      expect(checkOf(genericChecks, storedId('check', 'write-stall-within-limit')).judge(view).verdict).toBe(verdict)
    },
  )

  test('those failures are not sporadic, but a later outage is', () => {
    expect(judged('no-sporadic-write-errors', probes, load(ofShard))).toMatch(/^pass/)
    const twice = load((t, index) => ofShard(t, index) || (t > 28 && t < 34))
    expect(judged('no-sporadic-write-errors', probes, twice)).toMatch(/^fail/)
  })

  test.for([
    ['none fails', () => false, /^pass/],
    ['most fail', (index: number) => index % 4 > 0, /^fail/],
    ['those of its shard fail', (index: number) => index % 2 === 0, /^unknown: a shard may have refused/],
  ] as const)('the writes while a standby is lost: %s', ([, fails, expected]) => {
    const attempts = load((t, index) => t > 60 && t < 80 && fails(index))
    expect(judged('no-sporadic-write-errors', probes, hit(60, 80, 'a2'), attempts)).toMatch(expected)
  })

  test.for([
    ['is in flight at the next fault', { tookMs: 5000, nextFault: 60.8 }, 'pass', 'a1'],
    ['is overdue by then', { tookMs: 5000, nextFault: 61.2 }, 'fail', undefined],
    ['has failed by then', { tookMs: 300, nextFault: 60.8 }, 'fail', undefined],
  ] as const)('an outage whose first request %s', ([, { tookMs, nextFault }, verdict, node]) => {
    const twice = probes.map(one =>
      one.probe === 'kv@a-command' && one.t >= 60_000 && one.t < 66_000
        ? { ...one, value: undefined, error: 'timeout', tookMs }
        : one,
    )
    const events = [twice, hit(nextFault, 70, 'a1')]
    expect(judged('no-recovery-outage', ...events).split(':')[0]).toBe(verdict)
    const measures = checkOf(genericChecks, storedId('check', 'outage-within-limit')).measure?.(viewOf(...events))
    expect(measures?.outages?.find(({ ms }) => ms === 6000)?.node).toBe(node)
  })
})

describe('replication', () => {
  const upstreams = (ofB1: string): HistoryEvent[] =>
    names.slice(0, 4).flatMap(node =>
      whileOn(node, t => {
        const name = { a2: 'a1', b1: t > 10 && ofB1, b2: t < 19 && 'b1' }[node]
        return sample(t, 'upstream', name ? { kind: 'node', name } : { kind: 'none' }, { node })
      }),
    )

  test('each standby follows the primary of its own service', () => {
    expect(judged('standbys-follow-the-primary', upstreams('b2'))).toBe(
      'pass: service a: replication ran a1 → a2, before and after; service b: replication ran b1 → b2, then b2 → b1',
    )
    expect(judged('standbys-follow-the-primary', upstreams('a1'))).toMatch(
      /^fail: service b: .*b1 replicates from a1, which does not lead to the primary b2/,
    )
  })

  test('a node outside the services is not asked', async () => {
    const access = new MemoryCluster({ root: localShell, target })
    expect(await directionNow(access, untilEnd())).toEqual({
      value: 'a1',
      satisfied: true,
      observed: 'a1 → a2; b1 → b2',
    })
    const lists = new CommandWriter(target)
      .readers(access)
      .map(async one => [one.node, await one.read('r', untilEnd())])
    expect(Object.fromEntries(await Promise.all(lists))).toEqual({
      clients: ['r1', 'r2'],
      a1: ['r1'],
      a2: ['r1'],
      b1: ['r2'],
      b2: ['r2'],
    })
  })
})

test.for([
  ['each has its share', { b1: [6, 51], b2: [6, 51] }, 'pass', 'pass'],
  ['a replica lacks a record', { b1: [6], b2: [6, 51] }, 'fail', 'fail'],
  ['no shard has a record', { b1: [51], b2: [51] }, 'fail', 'fail'],
  ['a shard was not read', {}, 'unknown', 'unknown'],
] as const)('records: %s', ([, copies, ...verdicts]) => {
  const events = [
    writes(5, 6, 50, 51),
    stored('clients', 5, 6, 50, 51),
    ...Object.entries({ a1: [5, 50], a2: [5, 50], ...copies }).map(([node, times]) => stored(node, ...times)),
    ...(verdicts[0] === 'unknown' ? [unread('b1'), unread('b2')] : []),
  ]
  const checks = ['no-data-loss', 'replicas-have-the-same-records']
  expect(checks.map(check => judged(check, ...events).split(':')[0])).toEqual(verdicts)
})

function unread(node: string): HistoryEvent[] {
  return stored(node).map(event => (event.type === 'op' && event.phase === 'ok' ? { ...event, phase: 'fail' } : event))
}

test('`inSync` compares within each service, unless it lists nodes', () => {
  expect(syncedItemsOf(target).map(([name, { on }]) => `${name}: ${on?.join(' ')}`)).toEqual([
    'slots@a: a1 a2',
    'slots@b: b1 b2',
    'users: a1 b1',
  ])
})

test.for([
  ['primary', ['a1 a1', 'b1 b1']],
  ['standbys', ['a2 a1', 'b2 b1']],
] as const)('a check on %s runs in each service', async ([on, expected]) => {
  const sources = new Sources(new MemoryCluster({ root: localShell, target }), new KeptBrowser())
  const places = await placesFor({ command: 'true', on }, { intact: target.nodes, impaired: [] }, sources, untilEnd())
  expect(places?.map(({ node, primary }) => `${node?.name} ${primary?.name}`)).toEqual(expected)
})
