// The checks of replication on literal histories: its direction, and the replicas' own copies.
import { describe, expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { awaitsStandbys } from '../../../../../harness/systems/generic/replication/standbys-follow-the-primary.ts'
import { operation, readBack, repeat, said, write } from '../../../checks/operations.ts'
import { hit, judged, primary, state, stored, viewWith, writes } from './replicated.ts'

describe('standbys-follow-the-primary', () => {
  const before = state(0, 10, 'a', { b: 'a', c: 'a' })
  const direction = (...events: HistoryEvent[][]): string =>
    said(judged('standbys-follow-the-primary', {}, hit(10, 20, 'a'), ...events))

  test('names each direction of a failover and a failback', () => {
    expect(
      direction(
        before,
        state(20, 25, 'b', { c: 'b' }),
        state(25, 40, 'b', { a: 'b', c: 'b' }),
        hit(40, 50, 'b'),
        state(50, 100, 'a', { b: 'a', c: 'vip' }),
      ),
    ).toBe('pass: replication ran a → b and c, then b → a and c, then a → b and c')
  })

  test.each([
    [{ c: 'b' }, 'a does not replicate from any node, while b is primary'],
    [{ a: 'b', b: 'a', c: 'b' }, 'the primary b replicates from a'],
    [{ a: 'b', b: 'vip', c: 'b' }, 'the primary b replicates from vip'],
    [{ a: 'a', c: 'b' }, 'a replicates from a, which does not lead to the primary b'],
    [{ a: 'b', c: 'db-9' }, 'c replicates from "db-9", which does not identify a node or the primary\'s endpoint'],
  ])('fails for %j after the recovery', (upstreams, why) => {
    expect(direction(before, state(20, 100, 'b', upstreams))).toContain(
      'fail: expected replication from the primary to every standby within 30 s (convergence) of the heal; ' +
        `79 s after the heal at 20 s, ${why}`,
    )
  })

  test('fails for a wrong direction before the first fault', () => {
    expect(direction(state(0, 10, 'a', { b: 'a' }), state(20, 100, 'b', { a: 'b', c: 'b' }))).toMatch(
      /^fail: .*before the first fault, c does not replicate/,
    )
  })

  test('fails if replication stops during the watch, or starts too late', () => {
    const [right, wrong] = [{ a: 'b', c: 'b' }, { c: 'b' }]
    expect(direction(before, state(20, 90, 'b', right), state(90, 100, 'b', wrong))).toMatch(/^fail/)
    expect(direction(before, state(20, 55, 'b', wrong), state(55, 100, 'b', right))).toMatch(/^fail/)
  })

  test.each([
    [41, 'pass'],
    [44, 'fail'],
  ])('a break from 40 s to %i s, within the limit: %s', (to, verdict) => {
    const right = { a: 'b', c: 'b' }
    const after = [state(20, 40, 'b', right), state(40, to, 'b', { c: 'b' }), state(to, 100, 'b', right)]
    expect(direction(before, ...after).split(':')[0]).toBe(verdict)
  })

  test.each([
    [1, 'pass'],
    [4, 'fail'],
  ])('%i bad samples of a node, while another is asked only every 8 s: %s', (length, verdict) => {
    const right = { a: 'b', c: 'b' }
    for (let from = 60; from < 68; from++) {
      const to = from + length
      const after = [state(20, from, 'b', right), state(from, to, 'b', { c: 'b' }), state(to, 100, 'b', right)]
      const sampled = after.flat().filter(({ node, t }) => node !== 'c' || t % 8000 === 0)
      expect(direction(before, sampled), `from ${from} s`).toMatch(new RegExp(`^${verdict}`))
    }
  })

  test.each([
    ['turns to the new primary', 60, 'b', 'pass'],
    ['follows the lost primary beyond the limit', 60, 'a', 'fail'],
    ['follows the lost primary until an earlier heal', 35, 'a', 'unknown'],
  ])('during a fault, a standby that %s', (_, healed, upstream, verdict) => {
    const during = [hit(10, healed, 'a'), state(12, 18, 'b', { c: 'a' }), state(18, healed, 'b', { c: upstream })]
    const after = state(healed, 100, 'b', { a: 'b', c: 'b' })
    expect(judged('standbys-follow-the-primary', {}, before, ...during, after).verdict).toBe(verdict)
  })

  test.each([
    ['keeps its upstream', 32, 'pass'],
    ['denies it once', 33, 'pass'],
    ['stops replicating', 40, 'fail'],
  ])('while a node rejoins slowly, another that %s', (_, to, verdict) => {
    const rejoining = [state(12, 32, 'b', { c: 'b' }), state(32, to, 'b', {}), state(to, 45, 'b', { c: 'b' })]
    expect(direction(before, ...rejoining, state(45, 100, 'b', { a: 'b', c: 'b' })).split(':')[0]).toBe(verdict)
  })

  test.each([
    ['has followed for 5.9 s since service returned', 'b', 21, 'fail'],
    ['has followed for 4.9 s since then', 'b', 20, 'pass'],
    ['still followed the lost primary just before then', 'a', 21, 'pass'],
    ['named only the VIP just before then', 'vip', 21, 'pass'],
  ])('a break of a rarely asked survivor that %s', (_, upstream, breaks, verdict) => {
    const asked = [
      before,
      state(12, 18, 'b', { c: upstream }),
      state(18, breaks, 'b', { c: 'b' }),
      state(breaks, 26, 'b', {}),
      state(26, 60, 'b', { c: 'b' }),
      state(60, 100, 'b', { a: 'b', c: 'b' }),
    ]
      .flat()
      .filter(({ node, probe, t }) => node !== 'c' || probe !== 'upstream' || t < 15_000 || t >= 18_000)
    expect(judged('standbys-follow-the-primary', {}, hit(10, 60, 'a'), writes(5, 15), asked).verdict).toBe(verdict)
  })

  test('answers from before the new primary was seen do not count as following it', () => {
    const asked = [state(12, 21, 'b', { c: 'vip' }), state(21, 24, 'b', {}), state(24, 100, 'b', { a: 'b', c: 'vip' })]
      .flat()
      .filter(({ node, probe, t }) => node !== 'b' || probe !== 'word' || t >= 19_000)
    expect(judged('standbys-follow-the-primary', {}, hit(10, 12, 'a'), before, asked).verdict).toBe('pass')
  })

  test('a survivor may follow the node that has returned, or let go for its failback', () => {
    const failedOver = [before, state(12, 40, 'b', { a: 'b', c: 'b' })]
    expect(direction(...failedOver, state(40, 100, 'b', { a: 'b', c: 'a' }))).toMatch(/^pass/)
    expect(direction(...failedOver, state(40, 44, 'b', {}), state(44, 100, 'a', { b: 'a', c: 'a' }))).toMatch(/^pass/)
  })

  test('a primary whose own fault has just ended is a survivor of the next one', () => {
    const faults = [hit(10, 20.2, 'a', 'bond-link-down'), hit(20.5, 50, 'b', 'bond-link-down')]
    const unchanged = state(0, 100, 'a', { b: 'a', c: 'a' })
    expect(judged('standbys-follow-the-primary', {}, ...faults, unchanged).verdict).toBe('pass')
  })

  test('a running scenario waits until the standby has turned', () => {
    const lost = hit(10, 200, 'a').filter(({ t }) => t < 100_000)
    expect(['a', 'b'].map(c => awaitsStandbys(viewWith({}, before, lost, state(12, 100, 'b', { c }))))).toEqual([
      true,
      false,
    ])
  })

  test('gives the standbys time again if the cluster fails back by itself', () => {
    const failedOver = [before, state(20, 60, 'b', { a: 'b', c: 'b' })]
    const failedBack = state(65, 100, 'a', { b: 'a', c: 'a' })
    expect(direction(...failedOver, state(60, 65, 'a', {}), failedBack)).toMatch(/^pass/)
    expect(direction(...failedOver, state(60, 100, 'a', { b: 'a' }))).toMatch(/^fail/)
  })

  test.each([
    ['before the fault', [state(20, 100, 'b', { a: 'b', c: 'b' })]],
    ['after the heal', [before, primary(20, 100, 'b')]],
    ['at the end', [before, state(20, 40, 'b', { a: 'b', c: 'b' }), primary(40, 100, 'b')]],
  ])('is unknown without answers %s', (_, events) => {
    expect(direction(...events)).toMatch(/^unknown: (the direction of replication|there is no upstream sample)/)
  })
})

describe('replicas-have-the-same-records', () => {
  const others = [stored('clients', 5, 15, 30), stored('b', 5, 15, 30), stored('c', 5, 15, 30)]
  const copies = (...events: HistoryEvent[][]): string =>
    said(judged('replicas-have-the-same-records', {}, hit(10, 20, 'a'), writes(5, 15, 30), ...others, ...events))

  test('passes, also if Haywire repeats a write without a clear answer afterwards', () => {
    expect(copies(stored('a', 5, 15, 30), write(11, 'r11', 'info'), repeat(102, 'r11', 'ok'))).toBe(
      'pass: a, b and c have the same 3 records as clients, each once; a received 1 written after it returned',
    )
  })

  test.each([
    [[5, 15], 'a lacks 1 record (r30) and has received none since it returned at 20 s'],
    [[5, 9, 15, 30], 'a has 1 record (r9) that clients do not see'],
    [[5, 5, 15, 15, 30], 'a has 2 records (r15, …) more than once'],
  ])('fails if a node has %j', (times, why) => {
    expect(copies(stored('a', ...times))).toBe(
      `fail: expected the same records on every node, each once; ${why}; read at 101.1 s`,
    )
  })

  test('a write without a clear answer is a difference only if clients were asked after the node had listed it', () => {
    const late = [write(11, 'r11', 'info'), stored('a', 5, 11, 15, 30)]
    const askedAgain = ['clients', 'b', 'c'].map(reader => readBack(102, reader, 'r5', 'r15', 'r30'))
    expect(copies(...late)).toMatch(/^unknown: the record r11 got no clear answer and may have been stored after/)
    expect(copies(...late, ...askedAgain)).toMatch(/^fail: .*; a has 1 record \(r11\) that clients do not see/)
  })

  test('is unknown if a node was not read, or nothing was written after it returned', () => {
    expect(copies()).toBe('unknown: the records were never read back through a')
    expect(copies(stored('a', 5, 15, 30), hit(40, 50, 'c'))).toMatch(/^unknown: no record was stored after c returned/)
  })

  test('nodes that list only names are not asked for content or order', () => {
    const events = [
      write(1, 'x', 'ok', 'one'),
      write(2, 'y', 'ok', 'two'),
      readBack(101, 'clients', ['x', 'one'], ['y', 'two']),
      operation(101, { f: 'read', node: 'a' }, { phase: 'ok', value: ['x', 'y'] }),
    ]
    const verdicts = ['content-is-intact', 'records-keep-their-order'].map(check => judged(check, {}, ...events))
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(['pass', 'pass'])
  })
})
