// The edges of the tolerances for replication: cascading standbys, and the data loss that a target accepts.
import { describe, expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { made } from '../../../../harness/systems/checks.ts'
import { together } from '../../../../reports/verdict/figures.ts'
import { hit, judged, primary, state, stored, viewWith, writes } from '../../systems/generic/replication/replicated.ts'
import { heal, phase, step } from '../literal.ts'
import { applied, said, write } from '../operations.ts'

test('a cascade passes only if it ends at the primary', () => {
  const cascade = (upstreams: Record<string, string>): string[] =>
    applied(
      judged(
        'standbys-follow-the-primary',
        {},
        state(0, 10, 'a', { b: 'a', c: 'a' }),
        hit(10, 20, 'a'),
        state(20, 100, 'b', upstreams),
      ),
    )
  expect(cascade({ a: 'b', c: 'a' })).toEqual(['pass'])
  expect(cascade({ a: 'c', c: 'a' })).toEqual(['fail'])
  expect(cascade({ c: 'a' })).toEqual(['fail'])
})

test.each([
  ['of a brief fault', 39, [], ['pass', 'no-time-to-follow']],
  ['of a longer fault', 41, [], ['unknown']],
  ['that waited for the failover', 39, step(31, 'b is primary', 'service-is-held', 'pass', 'b'), ['unknown']],
])('a standby follows nobody from a failover at 30 s until the heal %s', (_, healed, steps, expected) => {
  const during = [hit(10, healed, 'a'), state(30, healed + 1, 'b', {}), steps]
  const around = [state(0, 10, 'a', { b: 'a', c: 'a' }), state(healed + 1, 100, 'b', { a: 'b', c: 'b' })]
  expect(applied(judged('standbys-follow-the-primary', {}, ...during, ...around))).toEqual(expected)
})

test.each([
  ['one standby for 14 s', 'disk-latency', 34, { b: 'a' }, ['pass', 'standby-reconnects']],
  ['one standby for 18 s', 'disk-latency', 38, { b: 'a' }, ['fail']],
  ['both standbys', 'disk-latency', 50, {}, ['pass']],
  ['one standby', 'impair-links', 50, { b: 'a' }, ['pass']],
])('the primary loses %s during %s', (_, fault, back, upstreams, expected) => {
  const all = { b: 'a', c: 'a' }
  const states = [state(0, 20, 'a', all), state(20, back, 'a', upstreams), state(back, 100, 'a', all)]
  expect(applied(judged('standbys-follow-the-primary', {}, hit(10, 50, 'a', fault), ...states))).toEqual(expected)
})

test.each([
  ['5 s after its return', 'power-off', { b: 'a' }, [45, 49], ['pass', 'standby-reconnects']],
  ['in one sample', 'power-off', { b: 'a' }, [45, 46], ['pass']],
  ['20 s after its return', 'power-off', { b: 'a' }, [60, 64], ['fail']],
  ['for good', 'power-off', { b: 'a' }, [45, 100], ['fail', 'standby-reconnects']],
  ['twice', 'power-off', { b: 'a' }, [45, 49, 70, 74], ['fail', 'standby-reconnects']],
  ['although it had noticed the loss', 'power-off', {}, [48, 52], ['fail']],
  ['after a graceful stop', 'stop-node', { b: 'a' }, [48, 52], ['fail']],
])('a standby lets go of the same primary %s', (_, fault, during, changes, expected) => {
  const times = [40, ...changes, 100]
  const after = times
    .slice(1)
    .map((to, index) => state(times[index], to, 'a', index % 2 ? { c: 'a' } : { b: 'a', c: 'a' }))
  const before = [state(0, 10, 'a', { b: 'a', c: 'a' }), hit(10, 40, 'a', fault), state(10, 40, 'nobody', during)]
  expect(applied(judged('standbys-follow-the-primary', {}, ...before, ...after))).toEqual(expected)
})

test.each([
  ['from the return until the end', [44, 100]],
  ['after the first has reconnected', [60, 64]],
])('one standby notices the loss late, and another does not replicate %s', (_, [from, to]) => {
  const upstreamsAt = t => ({ ...((t < 45 || t >= 49) && { b: 'a' }), ...((t < from || t >= to) && { c: 'a' }) })
  const after = Array.from({ length: 60 }, (_, index) => state(40 + index, 41 + index, 'a', upstreamsAt(40 + index)))
  const before = [state(0, 10, 'a', { b: 'a', c: 'a' }), hit(10, 40, 'a'), state(10, 40, 'nobody', { b: 'a' })]
  expect(applied(judged('standbys-follow-the-primary', {}, ...before, ...after))).toEqual([
    'fail',
    'standby-reconnects',
  ])
})

describe('limits.dataLoss', () => {
  const roles = [primary(0, 11, 'a'), primary(15, 100, 'b')]
  const failover = [...roles, hit(10, 40, 'a')]
  const partition = [...roles, primary(11, 15, 'a'), hit(10, 40, 'a', 'isolate')]
  /** The records from 1 s and 90 s survive. */
  const losing = (...lost: number[]): HistoryEvent[][] => [writes(1, 90, ...lost), stored('clients', 1, 90)]
  const loss = (dataLossMs: number, ...events: HistoryEvent[][]) =>
    judged('no-acknowledged-record-lost', { dataLossMs }, ...events)

  test('accepts the writes from just before the fault, and says how many seconds they span', () => {
    const verdict = loss(2000, ...failover, ...losing(8, 9))
    expect(applied(verdict)).toEqual(['pass', 'accepted-data-loss'])
    expect(verdict.why).toBe(
      'power-off on a at 10 s lost 2 s of writes (2 acknowledged), limit 2 s (dataLoss); ' +
        'every other acknowledged record is stored, and no refused one is: ' +
        '4 acknowledged, 0 refused, 0 without a clear answer; read back through clients',
    )
  })

  test.each<[string, number, HistoryEvent[][]]>([
    ['a write just before the window', 2000, [...failover, ...losing(7.9, 9)]],
    ['any loss with a limit of 0 s', 0, [...failover, ...losing(10)]],
    ['a write that was sent after the power was off', 60_000, [...failover, ...losing(10.5)]],
    ['a write that was sent after the takeover', 60_000, [...partition, ...losing(16)]],
    ['a partitioned primary that acknowledges for too long', 3000, [...partition, ...losing(9, 12)]],
    ['a fault on a standby', 60_000, [primary(0, 100, 'a'), hit(10, 40, 'b'), ...losing(9)]],
    ['a loss without a fault', 60_000, [primary(0, 100, 'a'), ...losing(9)]],
    ['a record that one replica still has', 2000, [...failover, ...losing(9), stored('a', 1, 9, 90)]],
    ['a refused write that exists', 2000, [...failover, writes(1), write(9, 'r9', 'fail'), stored('clients', 1, 9)]],
  ])('fails %s', (_, limit, events) => {
    expect(loss(limit, ...events).verdict).toBe('fail')
  })

  test('a stale replica fails, but its records are not called lost', () => {
    const events = [...failover, writes(1, 9, 90), stored('clients', 1, 9, 90), stored('a', 1)]
    expect(said(loss(2000, ...events))).toBe(
      'fail: expected every acknowledged record in every copy; clients can read 2 that are missing here: r9, r90; ' +
        'read back through a at 101.1 s',
    )
    expect(made(viewWith({}, ...events))).toMatchObject([{ lost: [], staleCopies: ['a'] }])
  })

  describe.each(['no-stale-reads', 'reads-are-durable', 'linearizable'])('of register writes, in %s', check => {
    const op = (f: string, seconds: number, value: string, key = '1'): HistoryEvent[] => [
      { t: seconds * 1000, type: 'op', id: seconds, client: 'registers', f, key, value, phase: 'ok', tookMs: 10 },
    ]
    /** `old` is written at 1 s, and again read after the failover. */
    const losingWrites = (...times: number[]): HistoryEvent[][] => [
      op('set', 1, 'old'),
      ...times.flatMap(t => [op('set', t, `v${t}`), op('get', t + 0.05, `v${t}`)]),
      ...Array.from({ length: 10 }, (_, index) => op('get', 50 + index, 'old')),
    ]
    const verdict = (dataLossMs: number, ...events: HistoryEvent[][]): string[] =>
      applied(judged(check, { dataLossMs }, ...events, op('final-get', 101, 'old')))

    test('accepts those within the limit', () => {
      expect(verdict(2000, ...failover, ...losingWrites(8, 9))).toEqual(['pass', 'accepted-data-loss'])
    })

    test.each<[string, number, HistoryEvent[][]]>([
      ['an earlier one behind them', 2000, [...failover, ...losingWrites(7.9, 9)]],
      ['one after the takeover', 60_000, [...failover, ...losingWrites(9, 20)]],
      ['any with a limit of 0 s', 0, [...failover, ...losingWrites(9)]],
      ['a fault on a standby', 60_000, [primary(0, 100, 'a'), hit(10, 40, 'b'), ...losingWrites(9)]],
      [
        'a value that one node still has',
        2000,
        [...failover, ...losingWrites(9), op('final-get', 100, 'v9').map(event => ({ ...event, node: 'a' }))],
      ],
    ])('fails %s', (_, limit, events) => {
      expect(verdict(limit, ...events)[0]).toBe('fail')
    })

    test.each([
      ['before the fault', []],
      ['during an earlier fault on a standby', hit(5, 9.7, 'b')],
    ])('a stale read %s counts as without the limit', (_, earlier) => {
      const events = [earlier, ...failover, ...losingWrites(9), op('get', 9.5, 'old')]
      expect(verdict(2000, ...events)[0]).toBe(check === 'reads-are-durable' ? 'pass' : 'fail')
    })
  })

  test('counts what a partitioned primary acknowledged before it was replaced', () => {
    expect(said(loss(3100, ...partition, ...losing(9, 12)))).toMatch(/^pass: isolate on a at 10 s lost 3.1 s of writes/)
  })

  test('does not count the time that the power switch took', () => {
    const slow = [phase(5, 'off', 'requested', 'power-off', 'a'), phase(10, 'off', 'proven', 'power-off', 'a')]
    const events = [...roles, slow, heal(40, 'off', 'power-off', 'a'), ...losing(9, 9.4)]
    expect(said(loss(1000, ...events))).toMatch(/^pass: power-off on a at 5 s lost 500 ms of writes/)
  })

  test("does not blame the next primary's fault for a write of the previous one", () => {
    const events = [...partition, hit(15.5, 40, 'b'), ...losing(13.5)]
    expect(loss(3000, ...events).verdict).toBe('fail')
  })

  test('is unknown if the role of the faulted node is', () => {
    expect(said(loss(2000, hit(10, 40, 'a'), ...losing(9)))).toBe(
      'unknown: records were lost, and it is unknown whether a was primary at 10 s',
    )
  })

  test('a history without the limit is judged as before', () => {
    const events = [...failover, ...losing(9)]
    expect(judged('no-acknowledged-record-lost', {}, ...events).verdict).toBe('fail')
    expect(made(viewWith({}, ...events))[0]).not.toHaveProperty('dataLoss')
  })

  test("a run's figure is its longest loss, and is accepted only if every loss is", () => {
    const tally = (...lost: number[]) => made(viewWith({ dataLossMs: 2000 }, ...failover, ...losing(...lost)))
    const figure = (...all: ReturnType<typeof tally>[]) => together(all.flat())[0]?.dataLoss
    expect(figure(tally(9), tally())).toEqual({ ms: 1000, limitMs: 2000, accepted: true })
    expect(figure(tally(9), tally(5))).toEqual({ ms: 5000, limitMs: 2000, accepted: false })
    expect(figure(tally(9), tally(50))).toBeUndefined()
  })
})
