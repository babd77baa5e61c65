// The register checks: on literal histories, and against brute force on small random ones.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { scenariosOf, type Check, type ScenarioView } from '../../../../harness/check.ts'
import { checksOfRegisters } from '../../../../harness/checks/data/registers/index.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { fault, heal } from '../literal.ts'

/** Times are in seconds. */
interface Op {
  f: string
  value: string | null
  from: number
  to: number
  phase: 'ok' | 'fail' | 'info'
  node?: string
  key?: string
}

const op =
  (f: string) =>
  (value: string | null, from: number, to: number, more: Partial<Op> = {}): Op => ({
    f,
    value,
    from,
    to,
    phase: 'ok',
    ...more,
  })
const [set, get, finalGet] = [op('set'), op('get'), op('final-get')]

function viewOf(ops: Op[], more: HistoryEvent[] = []): ScenarioView {
  const events = ops.map(({ from, to, key = '1', ...rest }, id): HistoryEvent => {
    return { t: from * 1000, type: 'op', id, client: 'registers', key, tookMs: (to - from) * 1000, ...rest }
  })
  return scenariosOf([...events, ...more].sort((a, b) => a.t - b.t))[0]
}

/** Enough evidence for a pass, on another register. */
const background = [
  set('b', 0, 0.1, { key: '2' }),
  ...Array.from({ length: 10 }, (_, index) => get('b', index + 1, index + 1.1, { key: '2' })),
  finalGet('b', 90, 91, { key: '2' }),
]
const { noStaleReads, readsAreDurable, linearizable } = checksOfRegisters()
const checks = [noStaleReads, readsAreDurable, linearizable]
const verdictOf = (check: Check, ops: Op[]) => check.judge(viewOf([...background, ...ops])).verdict

// The verdicts are those of no-stale-reads, reads-are-durable and linearizable.
test.each<[string, Op[], string]>([
  ['current reads', [set('a', 1, 2), get('a', 3, 4), finalGet('a', 9, 10)], 'pass pass pass'],
  ['a read during a write', [set('a', 1, 5), get(null, 2, 3), get('a', 3, 4), finalGet('a', 9, 10)], 'pass pass pass'],
  ['a stale read', [set('a', 1, 2), set('b', 3, 4), get('a', 5, 6), finalGet('b', 9, 10)], 'fail pass fail'],
  ['no value after a write', [set('a', 1, 2), get(null, 3, 4)], 'fail pass fail'],
  ['a failed read', [set('a', 1, 2), get(null, 3, 4, { phase: 'fail' })], 'pass pass pass'],
  ['a refused write', [set('a', 1, 2, { phase: 'fail' }), get(null, 3, 4)], 'pass pass pass'],
  [
    'a refused write that is read',
    [set('a', 1, 2, { phase: 'fail' }), get('a', 3, 4), finalGet('a', 9, 10)],
    'pass pass fail',
  ],
  [
    'an indeterminate write that takes effect late',
    [set('a', 1, 2, { phase: 'info' }), set('b', 3, 4), get('b', 5, 6), get('a', 7, 8), finalGet('a', 9, 10)],
    'pass pass pass',
  ],
  [
    'an indeterminate write that is read, then lost',
    [set('a', 1, 2), set('b', 3, 4, { phase: 'info' }), get('b', 5, 6), finalGet('a', 9, 10)],
    'pass fail fail',
  ],
  [
    'a standby that catches up in the end',
    [set('a', 1, 2), get('a', 3, 4), finalGet(null, 7, 8), finalGet('a', 9, 10)],
    'fail pass fail',
  ],
  [
    'a value that is lost on one node',
    [set('a', 1, 2), get('a', 3, 4), finalGet(null, 7, 8, { node: 'n2' }), finalGet('a', 9, 10)],
    'fail fail fail',
  ],
  ['no final read', [set('a', 1, 2), get('a', 3, 4)], 'pass unknown pass'],
  ['a value that nobody wrote', [get('x', 1, 2), finalGet('x', 9, 10)], 'unknown unknown fail'],
  ['a value that is written twice', [set('a', 1, 2), set('a', 3, 4)], 'unknown unknown unknown'],
])('%s', (_, ops, verdicts) => {
  expect(checks.map(check => verdictOf(check, ops)).join(' ')).toBe(verdicts)
})

test('a failure shows the operations that prove it', () => {
  const at = (node: string) => ({ node })
  const ops = [set('v1', 1, 2), set('v2', 4, 5, at('n2')), get('v1', 6, 7, at('n1')), get('v1', 8, 9, at('n1'))]
  expect(noStaleReads.judge(viewOf(ops, fault(3, 'isolate', 'isolate', 'n1'))).why.split('\n')).toEqual([
    'expected no stale read; register 1 returned "v1" at n1, although a newer value had been acknowledged ' +
      '(and 1 more, at n1), 2.9 s after isolate on n1 was proven at 3.1 s:',
    '  1.0000 s to 2.0000 s: set "v1" at the endpoint, acknowledged',
    '  4.0000 s to 5.0000 s: set "v2" at n2, acknowledged',
    '  6.0000 s to 7.0000 s: get at n1 returned "v1"',
  ])
})

test('a run that was killed may lack the write of a value that was read', () => {
  const begin: HistoryEvent = { t: 0, type: 'scenario', scenario: 'any/one', phase: 'begin' }
  expect(linearizable.judge(viewOf([...background, get('x', 1, 2)], [begin])).verdict).not.toBe('fail')
})

test('a pass says where no read succeeded', () => {
  const refused = (node: string) => get(null, 4, 5, { node, phase: 'fail' })
  const ops = [...background, get(null, 1, 2, { node: 'n1' }), refused('n1')]
  const partition = [...fault(3, 'isolate', 'isolate', 'n1'), ...heal(8, 'isolate', 'isolate', 'n1')]
  expect(noStaleReads.judge(viewOf(ops, partition))).toMatchObject({
    verdict: 'pass',
    why:
      'no stale read in 11 reads and 1 acknowledged writes of 2 registers; ' +
      'no read succeeded at n1 during isolate on n1; no write was acknowledged during isolate on n1',
  })
})

test.each<[string, ScenarioView]>([
  ['no write of a register was acknowledged', viewOf([])],
  ['no read ever succeeded at n2', viewOf([...background, get(null, 4, 5, { node: 'n2', phase: 'fail' })])],
  ['only 1 of 1 reads succeeded; 10 are needed', viewOf([set('a', 1, 2), get('a', 3, 4)])],
  ['no read succeeded after isolate on n1 began', viewOf(background, fault(30, 'isolate', 'isolate', 'n1'))],
])('unknown: %s', (why, view) => {
  for (const check of checks)
    expect(check.judge(view)).toMatchObject({ verdict: 'unknown', why: expect.stringContaining(why) })
})

describe('against brute force', () => {
  /** Few distinct times, so that many operations touch or overlap. */
  const histories = fc
    .array(
      fc.record({
        isWrite: fc.boolean(),
        from: fc.nat(9),
        length: fc.nat(4),
        phase: fc.constantFrom<Op['phase']>('ok', 'ok', 'ok', 'ok', 'info', 'fail'),
        choice: fc.nat(20),
      }),
      { minLength: 3, maxLength: 8 },
    )
    .map(drawn => {
      const valueAt = (index: number): string => `v${index}`
      return drawn.map(({ isWrite, from, length, phase, choice }, index) => {
        if (isWrite) return set(valueAt(index), from, from + length, { phase })
        // Mostly plausible values, or nearly every history would be wrong for a trivial reason.
        const values = drawn.flatMap((other, at) =>
          other.isWrite && (choice === 0 || (other.phase !== 'fail' && other.from <= from + length)) ? valueAt(at) : [],
        )
        return get([...values, ...values, null][choice % (2 * values.length + 1)], from, from + length, { phase })
      })
    })

  /** Tries every order. An indeterminate write may come at any time after its request, or never. */
  function hasOrder(left: Op[], value: string | null = null): boolean {
    if (left.every(({ phase }) => phase === 'info')) return true
    return left.some(
      next =>
        !left.some(other => other.phase === 'ok' && other.to < next.from) &&
        (next.f === 'set' || next.value === value) &&
        hasOrder(
          left.filter(other => other !== next),
          next.value,
        ),
    )
  }
  const isLinearizable = (ops: Op[]): boolean =>
    hasOrder(ops.filter(({ f, phase }) => phase === 'ok' || (f === 'set' && phase === 'info')))

  function hasStaleRead(ops: Op[]): boolean {
    const done = ops.filter(({ phase }) => phase === 'ok')
    const replaces = (write: Op, read: Op): boolean =>
      write.to < read.from &&
      (read.value === null || done.some(({ value, to }) => value === read.value && to < write.from))
    return done.some(read => read.f === 'get' && done.some(write => write.f === 'set' && replaces(write, read)))
  }

  test('the verdicts are the same, and every kind of history occurs', async () => {
    const kinds = new Set<string>()
    await fc.assert(
      fc.property(histories, ops => {
        const view = viewOf(ops)
        const [ordered, current] = [linearizable, noStaleReads].map(check => check.judge(view))
        expect([ordered.verdict !== 'fail', current.verdict === 'fail']).toEqual([
          isLinearizable(ops),
          hasStaleRead(ops),
        ])
        kinds.add(/newer value|no order|refused|before any client/.exec(ordered.why)?.[0] ?? 'linearizable')
      }),
      { numRuns: 3000, seed: 57 },
    )
    expect(kinds.size).toBe(5)
  })
})
