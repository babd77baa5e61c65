// The edges of the tolerances for fencing: one that is seen after the takeover, and one that follows the heal.
import { describe, expect, test } from 'vitest'
import { fencedBeforeTakeover } from '../../../../harness/systems/generic/fencing/fenced-before-takeover.ts'
import { noHealthyNodeFenced } from '../../../../harness/systems/generic/fencing/no-healthy-node-fenced.ts'
import {
  boots,
  cluster,
  frozen,
  isolated,
  others,
  poweredOff,
  primaryUntil,
  rebooted,
  type Events,
} from '../../systems/generic/fencing/fenced.ts'
import { record } from '../../systems/generic/literal.ts'
import { outcome } from './outcome.ts'

describe('a fencing that is seen only after the takeover at 10 s', () => {
  const order = (...events: Events): string[] =>
    outcome(fencedBeforeTakeover.judge(cluster({ alwaysFences: true }, others, boots, ...events)))

  test.each<[string, Events]>([
    ['power-off', [primaryUntil(10), poweredOff('n1', 9.9, 14)]],
    ['reboot', [primaryUntil(10, 32), rebooted('n1', 1.5, 30)]],
  ])('passes if the partitioned primary fell silent just before: %s', (_, events) => {
    expect(order(isolated, ...events)).toEqual(expect.arrayContaining(['pass', 'fencing-seen-late']))
  })

  test.each<[string, Events]>([
    ['was still primary', [primaryUntil(10.4), poweredOff('n1', 9.9, 14)]],
    ['still ran as a standby', [record('n1', 0, 10.4, at => at < 6), poweredOff('n1', 9.9, 14)]],
    ['still had power', [primaryUntil(10), poweredOff('n1', 10.1, 14)]],
  ])('fails if it %s just after', (_, events) => {
    expect(order(isolated, ...events)[0]).toBe('fail')
  })

  test('is unknown on real machines if the record ends in the last second, which a power loss may erase', () => {
    const silentFrom = (seconds: number): string[] =>
      outcome(
        fencedBeforeTakeover.judge(
          cluster({ twin: false }, others, boots, isolated, primaryUntil(seconds), poweredOff('n1', 8, 14)),
        ),
      )
    expect(silentFrom(9)).toEqual(['pass', 'silent-faulted-node', 'fencing-seen-late'])
    expect(silentFrom(9.4)[0]).toBe('unknown')
  })

  test('is unknown for a frozen primary, whose silence proves nothing', () => {
    expect(order(frozen, primaryUntil(2), poweredOff('n1', 9.9, 14))[0]).toBe('unknown')
  })
})

test('without a health check, a node may be fenced up to 30 s after its own fault was healed at 40 s', () => {
  const fenced = (node: string, after: number): string[] =>
    outcome(noHealthyNodeFenced.judge(cluster({}, isolated, rebooted(node, after, after + 0.1), boots)))
  expect(fenced('n1', 39)).toEqual(['pass'])
  expect(fenced('n1', 69.8)).toEqual(['pass', 'fencing-after-heal'])
  expect(fenced('n1', 70.2)).toEqual(['fail'])
  expect(fenced('n3', 41)).toEqual(['fail'])
})
